import { homedir } from "node:os";
import { join } from "node:path";

/** What tests download or build, and the ledger. It lies outside of the checkout, so every clone finds it. */
export const testCache = join(process.env.XDG_CACHE_HOME || join(homedir(), ".cache"), "quorate-tests");
