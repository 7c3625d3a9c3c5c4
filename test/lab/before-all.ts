/** Runs once before all lab test files, which run in parallel: prepares what they share. */
import { removeLeftovers } from "./leftovers.js";
import { debian13, rootFileSystem } from "./rootfs.js";

export default async function beforeAll(): Promise<void> {
  await removeLeftovers();
  await rootFileSystem();
  await rootFileSystem(false, debian13);
}
