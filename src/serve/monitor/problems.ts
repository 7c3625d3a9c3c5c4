/** Errors as values of the state. */
import { QuorateError, QuorateErrors } from "../../base/errors/errors.ts";
import type { ProblemView } from "./state.ts";

export const messageOf = (error: unknown): string =>
  error instanceof QuorateError
    ? `${error.code}: ${error.message}`
    : error instanceof Error
      ? error.message
      : String(error);

/** The problems of a cluster file that could not be read. */
export const fileProblemsOf = (error: unknown): ProblemView[] =>
  (error instanceof QuorateErrors
    ? error.problems
    : [error instanceof QuorateError ? error : new QuorateError("E_SPEC", messageOf(error))]
  ).map(({ code, message, next, details: { line } }) => ({
    ...{ code, severity: "refuse", next },
    message: withoutLogins(line === undefined ? message : `line ${line}: ${message}`),
  }));

/** Hides user and password in URLs. */
export const withoutLogins = (text: string): string => text.replace(/:\/\/[^\s/:]*:[^\s/]*@/g, "://[redacted]@");
