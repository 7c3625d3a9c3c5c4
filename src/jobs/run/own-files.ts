/** An export replaces only the files that an earlier export wrote. */
import { readFile } from "node:fs/promises";
import { QuorateError } from "../../base/errors/errors.ts";
import { ifThere } from "../../base/files/if-there.ts";

/** @returns whether the file exists @throws QuorateError E_EXPORT when it is not quorate's */
export async function demandOwn(path: string, isOwn: (text: string) => boolean): Promise<boolean> {
  const text = await ifThere(readFile(path, "utf8"));
  if (text === undefined || isOwn(text)) return text !== undefined;
  throw new QuorateError("E_EXPORT", `${path} exists, and quorate did not write it; nothing was written`);
}

/** @throws QuorateError E_EXPORT for an error of the file system */
export async function withExportErrors<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    throw error instanceof Error && "syscall" in error ? new QuorateError("E_EXPORT", error.message) : error;
  }
}
