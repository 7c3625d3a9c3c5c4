/** Distinguishes errors of the disk that has the cache from errors in fetched files. */
import { QuorateError } from "../../base/errors/errors.ts";

const words: Readonly<Record<string, string>> = {
  ENOSPC: "the disk is full",
  EDQUOT: "the disk quota is used up",
  EROFS: "the file system is read-only",
  EACCES: "this user may not write there",
  EPERM: "this user may not write there",
  EIO: "the disk reports an error",
  ENOTDIR: "there is a file where a directory is expected",
};

/** Whether an error comes from reading or writing local files. */
export function isDiskTrouble(error: unknown): error is NodeJS.ErrnoException {
  if (!(error instanceof Error)) return false;
  const { code, syscall } = error as NodeJS.ErrnoException;
  return code !== undefined && code in words && syscall !== "connect" && !(syscall ?? "").startsWith("spawn");
}

/** The cache cannot be used: E_RELEASE_CACHE with the folder and the reason. */
export function unusableCache(path: string, why: unknown): QuorateError {
  const code = why instanceof Error ? (why as NodeJS.ErrnoException).code : undefined;
  const text =
    { ...words, ENOENT: "the directory cannot be created" }[code ?? ""] ??
    (why instanceof Error ? why.message : String(why));
  return new QuorateError("E_RELEASE_CACHE", `the cache ${path} cannot be used: ${text}`, { where: path, found: text });
}
