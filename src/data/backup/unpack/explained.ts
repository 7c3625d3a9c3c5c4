/** Turns a failure with the input into an error for the operator. */
import { DamagedDatabase } from "../../../adapters/etcd/database/bolt-meta.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { describeDamage } from "./choose-database.ts";
import { Unusable } from "./found-file.ts";

/** For the restore of a whole cluster, and for everything else. */
export type InputErrorCode = "E_RESTORE_SOURCE" | "E_SNAPSHOT_FILE";

/** @returns the error itself unless it is a DamagedDatabase */
export const explainedDamage = (error: unknown, input: string, errorCode: InputErrorCode): unknown =>
  error instanceof DamagedDatabase ? new Unusable(describeDamage(error)).about(input, errorCode) : error;

/** @returns the error itself when it says nothing about the input */
export function explained(error: unknown, input: string, errorCode: InputErrorCode): unknown {
  if (error instanceof Unusable) return error.about(input, errorCode);
  if (error instanceof DamagedDatabase) return explainedDamage(error, input, errorCode);
  if (!(error instanceof Error && "syscall" in error)) return error;
  const { code, path = input } = error as NodeJS.ErrnoException;
  if (code === "ENOENT" && path === input) return new QuorateError(errorCode, `there is no file ${input}`);
  const next =
    code === "ENOSPC" ? "set TMPDIR to a directory with more room" : "give this user access to it, or to a copy";
  return new QuorateError(errorCode, `${path} cannot be used (${code ?? "unknown"})`, { next, cause: error });
}
