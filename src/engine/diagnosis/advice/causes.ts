/** Advice that reports a symptom gets its cause from doctor's judges, so that both name the same. Pure. */
import type { Finding } from "../finding.ts";
import type { Advice } from "./advice.ts";

const ofSpace = ["no-compaction", "rewritten-keys", "live-data", "free-pages", "alarm-armed"];

/** The IDs of the judges, by the ID of the advice. A member that is down has its cause from the verdict. */
const causesOf: Readonly<Record<string, readonly string[]>> = {
  "alarm-nospace": ofSpace,
  "quota-near": ofSpace,
  "two-clusters": ["cluster-id-mismatch"],
  "unstarted-member": ["voter-never-started"],
};

export const lacksCause = ({ id }: Advice): boolean => Object.hasOwn(causesOf, id);

/** The step of a finding replaces the general one only when its cause is certain. */
export function withCause(advice: Advice, findings: readonly Finding[]): Advice {
  const { id, member } = advice;
  const finding = findings.find(
    (one) =>
      causesOf[id]?.includes(one.id) === true &&
      one.certainty !== "possible" &&
      (member === undefined || one.members.length === 0 || one.members.includes(member)),
  );
  if (finding === undefined) return advice;
  if (finding.certainty === "likely") return { ...advice, what: `${advice.what}; likely cause: ${finding.what}` };
  const { next, remedies, steps, commands } = finding;
  return { ...advice, what: `${advice.what}; cause: ${finding.what}`, do: next, remedies, steps, commands };
}
