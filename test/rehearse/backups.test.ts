/** The last rehearsals in `quorate backups`. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { Rehearsal } from "../../src/adapters/records/rehearsal.ts";
import { recordRehearsal } from "../../src/adapters/records/rehearsals.ts";
import { quorate } from "../cli/memory-terminal.ts";
import { demandDescribed } from "../cli/output.ts";
import { failed, passed } from "./stored.ts";

let cwd: string;
const records = (): string => join(cwd, ".quorate/shop");
const hoursAgo = (hours: number): string => new Date(Date.now() - hours * 3_600_000).toISOString();

beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), "quorate-backups-"));
  writeFileSync(
    join(cwd, "cluster.yaml"),
    "name: shop\ntls: off\nhosts: local\nallow-single: true\nmembers: { a: 127.0.0.1 }\n",
  );
});
afterEach(() => rmSync(cwd, { recursive: true }));

async function record(...all: readonly Rehearsal[]): Promise<void> {
  for (const one of all) await recordRehearsal(records(), one);
}

/** The exit code must be 0. */
async function backups(...args: readonly string[]): Promise<string> {
  const { code, out, err } = await quorate(["backups", ...args], { cwd, env: { HOME: cwd }, width: 80 });
  expect(code, err).toBe(0);
  if (args.includes("--json")) demandDescribed(["backups"], out);
  return out;
}

const belowTable = async (): Promise<string> => (await backups()).split("\n\n")[2] ?? "";

test("without a rehearsal, the text says nothing and the list is empty", async () => {
  expect(await backups()).not.toMatch(/rehears/i);
  expect(JSON.parse(await backups("--json")).rehearsals).toEqual([]);
});

test("a restore that would work has its age and its outage", async () => {
  await record(passed({ at: hoursAgo(5) }));
  expect(await belowTable()).toBe(
    "✓ Rehearsed 5h ago: the restore of backup 0007 of shop would work, with an\n  outage of about 6 s\n",
  );
});

test("one that would not work has its first obstacle, and leaves the exit code as it is", async () => {
  await record(failed({ at: hoursAgo(72), subject: undefined }));
  expect((await belowTable()).replaceAll("\n ", "")).toBe(
    "✗ Rehearsed 3d ago: the restore of shop would not work: b: the disk has 3 MiB free (E_NO_SPACE), and 1 more\n",
  );
});

test("other repairs are listed only if they would not work", async () => {
  await record(passed(), passed({ repair: "recover" }), failed({ repair: "rebuild", subject: "a" }));
  expect(JSON.parse(await backups("--json")).rehearsals).toMatchObject([
    { repair: "rebuild", wouldWork: false },
    { repair: "restore", outageSeconds: 6 },
  ]);
});

test("a damaged record is unknown, and does not hide the backups", async () => {
  await record(passed());
  writeFileSync(join(records(), "rehearsals.json"), "{");
  const answer = JSON.parse(await backups("--json"));
  expect(answer).toMatchObject({ backups: [], rehearsalsError: expect.stringContaining("is not JSON") });
  expect(answer).not.toHaveProperty("rehearsals");
  expect(await belowTable()).toContain("The last rehearsal is unknown");
});

test("a backup location without a cluster has no rehearsals", async () => {
  rmSync(join(cwd, "cluster.yaml"));
  mkdirSync(join(cwd, "vault"));
  expect(Object.keys(JSON.parse(await backups("--vault", "vault", "--json")))).not.toContainEqual(
    expect.stringContaining("rehearsals"),
  );
});
