/** A program that holds runs for a test, since only a process in a lab's network reaches its hosts. A line is a call. */
import { createInterface } from "node:readline";
import { inspect } from "node:util";
import { Run, type Target } from "./run.ts";

export type Call =
  | { readonly open: Target }
  | { readonly run: number; readonly method: keyof Run; readonly args: readonly unknown[] };

export interface Reply {
  readonly value?: unknown;
  readonly error?: string;
}

const runs: Run[] = [];

async function perform(call: Call): Promise<unknown> {
  if ("open" in call) return runs.push(await Run.open(call.open)) - 1;
  const run = runs[call.run];
  if (run === undefined) throw new Error(`there is no run ${call.run}`);
  return await Reflect.apply(run[call.method], run, call.args);
}

for await (const line of createInterface({ input: process.stdin })) {
  const reply = await perform(JSON.parse(line) as Call).then(
    (value): Reply => ({ value }),
    (error: unknown): Reply => ({ error: inspect(error) }),
  );
  process.stdout.write(`${JSON.stringify(reply)}\n`);
}
process.exit(0);
