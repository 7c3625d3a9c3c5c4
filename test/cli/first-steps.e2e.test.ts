/** What the terminal says on the way to a first cluster. The tests build on each other. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { until } from "../support/until.ts";
import { LocalOperator } from "./quorate.ts";
import { said } from "../support/ended.ts";

const operator = new LocalOperator();
const print = async (...args: readonly string[]): Promise<string> => said(await operator.quorate(...args));

beforeAll(async () => {
  await operator.init("3.5.30");
  const file = join(operator.folder, "cluster.yaml");
  const zoned = readFileSync(file, "utf8").replace(/^ {2}etcd-(\d): \{/gm, "$& zone: z$1,");
  writeFileSync(file, zoned);
});
afterAll(() => operator.leave());

/** The commands of quorate that `status`, doctor and `advise` name as steps. */
async function nextSteps(): Promise<string[][]> {
  const outputs = [await print("status"), await print("doctor"), await print("advise")];
  const steps = outputs.map((text) => text.match(/^ +(next|do|fix|To do:) .*(\n {10,}.*)*/gm) ?? []);
  return steps.map((texts) => [...new Set(texts.join(" ").match(/(?<=`quorate )[\w-]+/g))]);
}

test("the first plan fits two screens, names the version's risks, and has the new files on request", async () => {
  const [brief, verbose] = [await print("plan"), await print("plan", "--verbose")];
  expect(brief.split("\n").length).toBeLessThan(2 * 24);
  expect(brief).toContain("E_VERSION_RISKY");
  expect([brief, verbose].map((text) => text.includes("--listen-peer-urls"))).toEqual([false, true]);
});

test("a cluster that does not exist yet has one next step", async () =>
  expect(await nextSteps()).toEqual([["up"], ["up"], ["up"]]));

test("so has one of which only the first member was started", async () => {
  const pidFiles = [0, 1, 2].map((index) =>
    join(operator.folder, `.quorate/trial/members/etcd-${index}/state/etcd.pid`),
  );
  const { stages } = await operator.json<{ stages: { steps: unknown[] }[] }>("plan");
  // Each step has two boundaries. The second stage starts the first member.
  await operator.killedAt(2 * stages.slice(0, 2).flatMap(({ steps }) => steps).length, "up", "--yes");
  await until(() => pidFiles.some((path) => existsSync(path)));
  expect(pidFiles.filter(existsSync)).toHaveLength(1);
  expect(await nextSteps()).toEqual([["up"], ["up"], ["up"]]);
  expect((await print("doctor")).match(/^ +do {2}/gm)).toHaveLength(1);
}, 300_000);

test("once it exists, only `advise` names the version's risks", async () => {
  await print("up", "--yes");
  expect(await print("plan")).not.toContain("E_VERSION_RISKY");
  expect(await print("advise")).toContain("GHSA-6vch-q96h-7gc3");
});

test("`status` has the zones", async () =>
  expect(await print("status")).toContain("Zones: z0 (etcd-0), z1 (etcd-1), z2 (etcd-2)"));

test("`keys ls` takes its prefix as a flag too, and refuses two", async () => {
  expect(await print("keys", "ls", "--prefix", "/app/")).toContain("No key begins with /app/.");
  expect(await print("keys", "ls", "/a", "--prefix", "/b")).toContain("E_USAGE");
});
