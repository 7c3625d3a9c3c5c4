/** Finds the process that has locked a file, in Linux's table of locks; see proc_locks(5). */
import { readFile, stat } from "node:fs/promises";

/** @returns undefined when there is none, and when that cannot be told */
export async function lockHolder(path: string): Promise<number | undefined> {
  try {
    const { dev, ino } = await stat(path, { bigint: true });
    const major = (dev >> 8n) & 0xfffn;
    const minor = (dev & 0xffn) | ((dev >> 12n) & 0xfff00n);
    const file = `${twoDigits(major)}:${twoDigits(minor)}:${ino}`;
    // The lines of those who wait have an arrow before the kind.
    const locks = (await readFile("/proc/locks", "utf8")).matchAll(/^\d+: FLOCK +\S+ +\S+ +([1-9]\d*) (\S+) /gm);
    const pid = [...locks].find((lock) => lock[2] === file)?.[1];
    return pid === undefined ? undefined : Number(pid);
  } catch {
    return undefined;
  }
}

const twoDigits = (number: bigint): string => number.toString(16).padStart(2, "0");
