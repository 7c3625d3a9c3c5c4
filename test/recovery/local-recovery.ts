/** `quorate recover` on a local cluster. */
import type { LocalOperator } from "../cli/quorate.ts";
import { diagnosisIn, type PrintedDiagnosis } from "./output.ts";

export const recover = ["recover", "--yes", "--name", "trial", "--bump-revision", "100"];

export const diagnosisOf = async (operator: LocalOperator): Promise<PrintedDiagnosis> =>
  diagnosisIn((await operator.quorate("recover", "--dry-run", "--json")).stdout);
