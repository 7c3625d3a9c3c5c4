/** What the labs with `clients` in the cluster file share. */
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { expect } from "vitest";
import type { Lab } from "./lab.ts";
import type { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

export const hostsNamed = (...names: string[]) => names.map((name, at) => ({ name, address: `10.64.3.${11 + at}` }));

export const urlsOf = (lab: Lab, names: readonly string[]) =>
  names.map((name) => `https://${lab.host(name).address}:2379`);

/** @returns all that it has printed, in one line */
export async function expectExit(operator: Operator, code: number, ...args: string[]): Promise<string> {
  const ended = await operator.quorate(args, { timeout: 1_500_000 });
  console.log(`$ quorate ${args.join(" ")}\n${said(ended)}`);
  expect(ended.code, said(ended)).toBe(code);
  return said(ended).replaceAll(/\s+/g, " ");
}

/** Kills `quorate ARGS` when a stage with this title has begun, and `isDue` has become true. */
export async function killDuring(operator: Operator, args: string[], title: string, isDue: () => Promise<boolean>) {
  const child = operator.start([...args, "--json"]);
  const ended = once(child, "close");
  const lines: string[] = [];
  for await (const line of createInterface({ input: child.stdout! })) {
    lines.push(line);
    const event = JSON.parse(line) as { type: string; title?: string };
    if (event.type !== "stage-started" || event.title !== title) continue;
    await expect.poll(isDue, { timeout: 300_000, interval: 200 }).toBe(true);
    child.kill("SIGKILL");
  }
  expect((await ended)[1], lines.slice(-3).join("\n")).toBe("SIGKILL");
}

let started = 0;

/** No acknowledged object is lost or missed by the watch, and one API server is always ready. */
export async function expectServingDuring(lab: Lab, access: object, work: () => Promise<void>): Promise<void> {
  const file = join(lab.folder, "api-client.json");
  await writeFile(file, JSON.stringify({ ...access, prefix: `written-${(started += 1)}` }));
  const child = lab.start([process.execPath, join(import.meta.dirname, "api-client.mjs"), file]);
  const output = text(child.stdout!);
  await work().finally(() => child.kill("SIGTERM"));
  const seen = JSON.parse(await output) as { acknowledged: number; rounds: number };
  console.log(JSON.stringify(seen));
  expect(seen).toMatchObject({ lost: [], unwatched: [], withoutReady: [] });
  expect(Math.min(seen.acknowledged, seen.rounds)).toBeGreaterThan(0);
}
