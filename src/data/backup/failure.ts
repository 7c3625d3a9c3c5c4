import { QuorateError, type ErrorCode } from "../../base/errors/errors.ts";

/** Why something failed in one vault, as plain data. */
export interface VaultProblem {
  readonly vault: string;
  readonly code: ErrorCode;
  readonly message: string;
}

/** For `catch`: returns a QuorateError as a value. An interruption and any other error are thrown again. */
export function asFailure(error: unknown): QuorateError {
  if (error instanceof QuorateError && error.code !== "E_INTERRUPTED") return error;
  throw error;
}

export function problemIn({ url }: { readonly url: string }, error: unknown): VaultProblem {
  const { code, message } = asFailure(error);
  return { vault: url, code, message };
}

export const errorOf = ({ vault, code, message }: VaultProblem): QuorateError =>
  new QuorateError(code, message, { where: vault });

/** @throws QuorateError E_INTERRUPTED when the signal has aborted */
export function stopIfAborted(signal: AbortSignal | undefined): void {
  if (signal?.aborted === true) throw new QuorateError("E_INTERRUPTED", "interrupted");
}
