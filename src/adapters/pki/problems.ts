import { QuorateError, QuorateErrors } from "../../base/errors/errors.ts";

/** Throw the problems, if there are any: a single one as itself, several as QuorateErrors. */
export function throwAny(problems: readonly QuorateError[]): void {
  const [first, ...more] = problems;
  if (first === undefined) return;
  throw more.length === 0 ? first : new QuorateErrors(problems);
}

/** Run a check. If it throws a QuorateError, add the error to `problems` and return undefined. */
export async function collect<T>(problems: QuorateError[], check: () => Promise<T> | T): Promise<T | undefined> {
  try {
    return await check();
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error;
    problems.push(error);
    return undefined;
  }
}
