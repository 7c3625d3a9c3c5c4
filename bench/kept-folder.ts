/** A copy of a folder, from which every run begins. Copying a cluster is much faster than filling a new one. */
import { rmSync } from "node:fs";
import { must } from "../test/lab/execute.ts";

const timeout = 600_000;
const keptPathOf = (folder: string): string => `${folder}.kept`;

async function replace(target: string, source: string): Promise<void> {
  rmSync(target, { recursive: true, force: true });
  await must(["cp", "--archive", source, target], { timeout });
}

export const keepFolder = (folder: string): Promise<void> => replace(keptPathOf(folder), folder);

export const resetFolder = (folder: string): Promise<void> => replace(folder, keptPathOf(folder));

export const removeKeptFolder = (folder: string): void => rmSync(keptPathOf(folder), { recursive: true, force: true });

/** No measured run should wait for the disk to take the copies of a reset. */
export async function flushDiskOf(folder: string): Promise<void> {
  await must(["sync", "--file-system", folder], { timeout });
}
