/** Reads files that may be absent. Any other reason why a file cannot be read is an error: unknown is not absent. */
import { readFileSync } from "node:fs";

const isAbsent = (error: unknown): boolean => error instanceof Error && "code" in error && error.code === "ENOENT";

/** The result of reading a file or folder, or undefined when it does not exist. */
export const ifThere = <T>(reading: Promise<T>): Promise<T | undefined> =>
  reading.catch((error: unknown) => (isAbsent(error) ? undefined : Promise.reject(error)));

/** Read a text file synchronously. Returns undefined when it does not exist. */
export function textNow(path: string): string | undefined {
  try {
    return readFileSync(path, "utf8");
  } catch (error) {
    if (isAbsent(error)) return undefined;
    throw error;
  }
}
