/** doctor advises no command whose plan is refused, and names the obstacle in its place. Pure. */
import { byHand, quorate, withBlank } from "../../base/errors/advice.ts";
import type { ByHand, Remedy } from "../../base/errors/remedy.ts";
import type { ClusterEvidence, RefusalEvidence } from "./evidence/cluster-evidence.ts";

const ofData: readonly Remedy["kind"][] = ["replace-member", "add-member", "promote-member", "recover", "restore"];

/** By the kind of a repair: the remedies that become its command. The commands of the others are the platform's. */
const remediesOf: ReadonlyMap<string, readonly Remedy["kind"][]> = new Map([
  ...["start", "rebuild", "promote", "recover", "restore"].map((kind) => [kind, ofData] as const),
  ["remove", ["remove-member", "recover"]],
  ["recover-space", ["recover-space"]],
  ["shrink", ["compact", "defragment"]],
]);

export function withoutRefused(remedies: readonly Remedy[], { refusal }: ClusterEvidence): readonly Remedy[] {
  const isRefused = ({ kind }: Remedy): boolean => remediesOf.get(refusal?.repair ?? "")?.includes(kind) === true;
  const first = remedies.find(isRefused);
  if (refusal === undefined || first === undefined) return remedies;
  const obstacle: Remedy = {
    ...wayPast(refusal),
    if: first.if,
    otherwise: first.otherwise,
  };
  return remedies.flatMap((remedy) => (remedy === first ? obstacle : isRefused(remedy) ? [] : remedy));
}

/** doctor looks only at the usual backup locations, and the operator may have others. */
function wayPast({ foundNoBackup, message, next }: RefusalEvidence): ByHand {
  if (foundNoBackup !== true) return byHand`first remove the obstacle to the repair (${message}): ${next}`;
  const restore = withBlank(quorate("restore", "--snapshot", "FILE"));
  return byHand`name a backup, since quorate has found none: run ${restore}, or give --vault with its location`;
}
