import type { Problem } from "../../engine/plan/plan.ts";
import type { ChangeResult } from "../../jobs/run/result.ts";
import { problemListLines } from "../../render/error-text.ts";
import { codeOf } from "../print-result.ts";
import type { Session } from "../session.ts";

/** After a change of CAs or revocations that was done in part. @returns the exit code */
export function printTrustProblems(session: Session, result: ChangeResult): number {
  const wasPrinted = ({ code, member, client }: Problem): boolean =>
    client !== undefined || result.problems.some((one) => one.code === code && one.member === member);
  const problems = result.plan.problems.filter((problem) => !wasPrinted(problem));
  if (result.outcome === "degraded") session.note(...problemListLines(problems, session.layout));
  return codeOf(result);
}
