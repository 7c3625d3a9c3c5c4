/** No repair that writes a member's data is advised before its disk can be written. Pure. */
import { otherwise } from "../../base/errors/advice.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import type { ClusterEvidence, MemberEvidence } from "./evidence/cluster-evidence.ts";
import { isLed } from "./judges/of-observed.ts";
import { mendDisks, unwritableDisks } from "./judges/space/sick-disks.ts";

/** Puts the mending of each full or read-only disk before the first remedy that would write data to it. */
export function withWritableDisks(remedies: readonly Remedy[], evidence: ClusterEvidence): readonly Remedy[] {
  const first = remedies.find((remedy) => remedy.if === undefined && writtenBy(remedy, evidence).length > 0);
  if (first === undefined) return remedies;
  const disks = unwritableDisks(evidence, writtenBy(first, evidence));
  const mends = mendDisks(disks).map((mend) => (first.otherwise === true ? otherwise(mend) : mend));
  return mends.length === 0 ? remedies : remedies.toSpliced(remedies.indexOf(first), 0, ...mends);
}

function writtenBy(remedy: Remedy, { members }: ClusterEvidence): readonly MemberEvidence[] {
  switch (remedy.kind) {
    case "replace-member":
    case "add-member":
      return members.filter(({ name }) => name === remedy.member);
    // Beside a quorum, `recover` leaves the members alone that serve.
    case "recover":
      return members.filter((one) => !isLed(one) && remedy.gone?.includes(one.name) !== true);
    case "restore":
      return members.filter(({ name }) => remedy.gone?.includes(name) !== true);
    default:
      return [];
  }
}
