#!/usr/bin/env node
/** Runs the command line. */
import { useCompileCache } from "./compile-cache.ts";
import { keepThreadPoolAwake } from "./thread-pool.ts";

// npm only warns of an old Node, and a timer keeps the Node that it was installed with.
if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(`quorate needs Node 26, but was started by Node ${process.versions.node}.`);
  console.error("Install Node 26, or take quorate's executable, which needs no Node.");
  process.exit(1);
}

useCompileCache(process.env);
keepThreadPoolAwake();

async function main(): Promise<never> {
  const [{ run }, { processTerminal }] = await Promise.all([import("./program.ts"), import("./terminal.ts")]);
  // Output to files, pipes and terminals is written at once, so exiting without waiting for idle connections is safe.
  process.exit((await run(process.argv.slice(2), processTerminal())) || process.exitCode);
}

// The bundle is CommonJS, which has no top-level await. This is Node's exit code for one that never settles.
process.once("beforeExit", () => process.exit(13));
void main();
