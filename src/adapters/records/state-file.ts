/** Reads the files of `state import`: the encrypted records, and age identities. */
import { QuorateError, type ErrorCode } from "../../base/errors/errors.ts";
import { mebibyte, readBounded, whyUnreadable } from "../../base/files/bounded-file.ts";
import { textIn } from "../../base/files/user-text.ts";

/** An export is made as one string, and Node has none that is longer. */
const largestStateFile = 512 * mebibyte;

/** @param where the path as it was typed @throws QuorateError E_STATE_FILE */
export const readStateFile = (path: string, where: string): Buffer =>
  readOrRefuse(path, largestStateFile, "E_STATE_FILE", where, where);

/** @param where the path as it was typed @throws QuorateError E_USAGE */
export function readIdentityFile(path: string, where: string): string {
  const text = textIn(readOrRefuse(path, mebibyte, "E_USAGE", `--identity ${where}`, where));
  if (typeof text === "string") return text;
  throw new QuorateError("E_USAGE", `--identity ${where} ${text.why}`, {
    where,
    line: text.line,
    next: "name a plain identity file, as `age-keygen` writes it",
  });
}

function readOrRefuse(path: string, limitBytes: number, code: ErrorCode, what: string, where: string): Buffer {
  try {
    return readBounded(path, limitBytes);
  } catch (cause) {
    throw new QuorateError(code, `${what} cannot be read (${whyUnreadable(cause)})`, { where, cause });
  }
}
