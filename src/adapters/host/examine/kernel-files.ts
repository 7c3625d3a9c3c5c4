/** Small files of /proc and /sys, as `grep '' FILE...` prints them. Pure; accepts any input. */

/** The lines of each file by its path, in the order in which the files were printed. */
export type KernelFiles = ReadonlyMap<string, readonly string[]>;

/** The name of a control group may contain a colon, so its files are recognized by their own names. */
const groupFile = /^(\/sys\/.*?\/(?:cpu|memory|io|blkio|cgroup|freezer)\.[a-z_.]+):(.*)$/;
const otherFile = /^(\/proc\/[^:]+):(.*)$/;

export function kernelFilesIn(lines: readonly string[]): KernelFiles {
  const files = new Map<string, string[]>();
  for (const line of lines) {
    const [, path, text = ""] = groupFile.exec(line) ?? otherFile.exec(line) ?? [];
    if (path === undefined) continue;
    if (!files.has(path)) files.set(path, []);
    files.get(path)?.push(text);
  }
  return files;
}

/** undefined for a word such as "max", and for a negative number, which both mean that there is no limit. */
export const numberIn = (word: string | undefined): number | undefined =>
  word !== undefined && /^\d+(\.\d+)?$/.test(word) ? Number(word) : undefined;

/** The number in the line `KEY NUMBER`. */
export const numberAfter = (lines: readonly string[] | undefined, key: string): number | undefined =>
  numberIn(lines?.find((line) => line.startsWith(`${key} `))?.slice(key.length + 1));
