/** Runs once before all lab test files, which run in parallel: prepares what they share. */
import { removeLeftovers } from "./leftovers.ts";
import { debian13, rootFileSystem } from "./rootfs.ts";

export default async function beforeAll(): Promise<void> {
  await removeLeftovers();
  await rootFileSystem();
  await rootFileSystem(false, debian13);
}
