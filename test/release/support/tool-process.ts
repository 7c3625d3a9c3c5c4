/**
 * Runs a program that writes its process ID to FOLDER/pid and ends when FOLDER/go exists:
 * `tool-process.ts FOLDER with-handler|without-handler`. With a handler, an interrupt does not end this process.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { runTool } from "../../../src/adapters/release/tool.ts";

const [folder, how] = process.argv.slice(2);
if (folder === undefined) throw new Error("usage: tool-process.ts FOLDER with-handler|without-handler");
if (how === "with-handler") process.on("SIGINT", () => writeFileSync(join(folder, "interrupted"), ""));
const script = "echo $$ >pid.new; mv pid.new pid; until test -e go; do sleep 0.05; done; echo went";
const result = await runTool("sh", ["-c", script], { cwd: folder, environment: process.env, timeoutMs: 60_000 });
process.stdout.write(result.stdout);
