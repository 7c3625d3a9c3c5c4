#!/usr/bin/env node
/** Entry point: enable Node's compile cache before other modules are loaded, then run the command line. */
import module from "node:module";
import { homedir } from "node:os";
import { join } from "node:path";
import { keepThreadPoolAwake } from "./thread-pool.js";

/** Node 22 and newer can cache compiled code. A cache in a shared /tmp would let other users plant code. */
const { enableCompileCache } = module as { enableCompileCache?: (folder: string) => unknown };
const { XDG_CACHE_HOME: cache = "" } = process.env;
enableCompileCache?.(join(cache.startsWith("/") ? cache : join(homedir(), ".cache"), "quorate", "compiled"));

keepThreadPoolAwake();

async function main(): Promise<never> {
  const [{ run }, { processTerminal }] = await Promise.all([import("./program.js"), import("./terminal.js")]);
  // Output to files, pipes and terminals is written at once, so exiting without waiting for idle connections is safe.
  process.exit((await run(process.argv.slice(2), processTerminal())) || process.exitCode);
}

// The executable is CommonJS, which has no top-level await. This is Node's exit code for one that never settles.
process.once("beforeExit", () => process.exit(13));
void main();
