import { join } from "node:path";
import { testCache } from "../../scripts/test-cache.mjs";

/** The checkout. */
export const project = join(import.meta.dirname, "../..");

/**
 * Root file systems and running labs. An overlay mount needs a real disk below it: where the user's cache lies on an
 * overlay (inside a container), name another folder with QUORATE_LAB_FOLDER.
 */
export const labFolder = process.env["QUORATE_LAB_FOLDER"] ?? join(testCache, "lab");
