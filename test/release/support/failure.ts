import { QuorateError } from "../../../src/base/errors/errors.ts";

/** Returns the QuorateError that the work throws. Throws an error itself when the work succeeds. */
export async function failure(work: () => unknown): Promise<QuorateError> {
  try {
    await work();
  } catch (error) {
    if (error instanceof QuorateError) return error;
    throw error;
  }
  throw new Error("expected a QuorateError, but the work succeeded");
}
