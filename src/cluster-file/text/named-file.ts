/** Reads the small text files that an operator names: cluster files, serve.yaml, environment.sh, cfssl's files. */
import { resolve } from "node:path";
import { QuorateError, type ErrorCode } from "../../base/errors/errors.ts";
import { FileTooLarge, mebibyte, readBounded } from "../../base/files/bounded-file.ts";
import { textIn } from "../../base/files/user-text.ts";

/** In bytes; these files have a few kilobytes. */
export const largestFile: number = mebibyte;

/** @throws QuorateError E_NO_FILE, E_SPEC_TOO_LARGE */
export function readNamed(cwd: string, path: string): Buffer {
  try {
    return readBounded(resolve(cwd, path), largestFile);
  } catch (cause) {
    if (cause instanceof FileTooLarge) throw tooLarge(path, cause.size);
    const why = (cause as NodeJS.ErrnoException).code;
    if (why === "ENOENT" || why === "ENOTDIR")
      throw new QuorateError("E_NO_FILE", `there is no file ${path}`, { where: path, cause });
    const message = why === "EISDIR" ? `${path} is a directory` : `${path} cannot be read (${why ?? "unknown"})`;
    throw new QuorateError("E_NO_FILE", message, { where: path, next: "name a file that can be read", cause });
  }
}

/** @param code for bytes that are not text @throws QuorateError with this code, E_NO_FILE, E_SPEC_TOO_LARGE */
export const readNamedText = (cwd: string, path: string, code: ErrorCode): string =>
  demandText(readNamed(cwd, path), path, code);

/** @throws QuorateError with the code */
export function demandText(bytes: Uint8Array, file: string, code: ErrorCode): string {
  const text = textIn(bytes);
  if (typeof text === "string") return text;
  throw new QuorateError(code, `the file ${text.why}`, {
    where: file,
    line: text.line,
    expected: "UTF-8",
    next: "save the file as plain UTF-8 text",
  });
}

/** @param size undefined for a pipe or a device */
export const tooLarge = (file: string, size: number | undefined): QuorateError =>
  new QuorateError("E_SPEC_TOO_LARGE", "the file is larger than 1 MiB", {
    where: file,
    expected: "at most 1 MiB",
    found: size === undefined ? undefined : `${size} bytes`,
    next: "name the right file; this kind has a few dozen lines",
  });
