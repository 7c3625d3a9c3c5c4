/** What a machine is told whose records are from before another machine's change of the CA. */
import type { CaChange } from "../../adapters/records/shared/shared-records.ts";
import { byHand, quorate, withBlank } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { quorateText } from "../../base/errors/instructions.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { RecordsSite } from "../../engine/apply/exchange-records.ts";
import type { Problem } from "../../engine/plan/plan.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";

const textOf = ({ operator, machine, at }: CaChange): string =>
  `${operator} on ${machine} changed the CA at ${at}, and this machine has only the old one`;

const exportWords = ({ person }: CaChange): string[] => [
  ...["state", "export", "--for", person?.name ?? "NAME"],
  ...(person?.hasCaKey === true ? ["--with-ca-key"] : []),
];

const remedyOf = (change: CaChange): Remedy =>
  byHand`ask ${change.operator} to run ${withBlank(quorate(...exportWords(change)))}, and import that file with ${withBlank(quorate("state", "import", "FILE", "--replace"))}`;

export const caChangeError = (change: CaChange): QuorateError =>
  new QuorateError("E_TRUST_REPLACED", textOf(change), { remedies: [remedyOf(change)] });

/** For what the old CA would sign. @throws QuorateError E_TRUST_REPLACED */
export function demandPresentCa({ shared }: RecordsSite["world"]): void {
  const change = shared?.missedCaChange();
  if (change !== undefined) throw caChangeError(change);
}

/** For a command that only reads. */
export function warnOfCaChange({ spec, world: { shared } }: RecordsSite): void {
  const change = shared?.missedCaChange();
  if (change === undefined) return;
  shared?.warn(
    `${textOf(change)}; ask ${change.operator} for the file of ${quorateText(spec, ...exportWords(change))}`,
  );
}

/** One refusal with its cause, in place of those that each member's certificates and CRL lead to. */
export function withCaChange(
  spec: Spec,
  problems: readonly Problem[],
  change: CaChange | undefined,
): readonly Problem[] {
  const follows = ({ code, severity }: Problem): boolean =>
    severity === "refuse" && (code === "E_TRUST_REPLACED" || code === "E_LIST_FOREIGN");
  if (change === undefined || !problems.some(follows)) return problems;
  const advice = adviceFor(spec, remedyOf(change));
  const cause: Problem = {
    code: "E_TRUST_REPLACED",
    member: undefined,
    severity: "refuse",
    message: textOf(change),
    ...advice,
  };
  return [cause, ...problems.filter((problem) => !follows(problem))];
}
