/**
 * The calls of an opened cluster, on a fake world: consent, errors and closing.
 * @module-tag slow
 */
import { readFileSync } from "node:fs";
import { afterEach, beforeEach, expect, it } from "vitest";
import { currentAccess, withAccess } from "../../src/adapters/host/access.ts";
import { ChangeError, open, type Cluster, type JobEvent, type Question } from "../../src/index.ts";
import { Calls } from "../../src/jobs/calls.ts";
import { clusterOf } from "../../src/jobs/open.ts";
import { worldContext } from "../../src/jobs/connect/world-context.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld, type FakeSession } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

let fake: FakeWorld;
let cluster: Cluster;
let sessions: FakeSession[];

beforeEach(() => {
  fake = new FakeWorld(sampleSpec());
  sessions = [];
  const calls = new Calls((command) => {
    const session = fake.session();
    sessions.push(session);
    return worldContext(fake.spec, session, { command });
  });
  cluster = clusterOf(calls);
});
afterEach(() => Promise.all(sessions.map((session) => session.close())));

/** Before its question, `up` lets each host dial the others. */
const portChecks = ["probe-routes", "probe-routes", "probe-routes"];
const actions = (): number => fake.machines.flatMap(({ done }) => done).length;

it("applies a plan without `confirm`, and then has nothing to do", async () => {
  expect(await cluster.up()).toMatchObject({ outcome: "done", report: { stagesDone: 4 }, health: { healthy: true } });
  expect(await cluster.up()).toMatchObject({ outcome: "done", report: undefined });
});

it.each([false, "no", undefined])("changes nothing when `confirm` returns %s", async (answer) => {
  await expect(cluster.up({ confirm: () => answer as boolean })).rejects.toMatchObject({ code: "E_NOT_CONFIRMED" });
  expect(fake.machines.flatMap(({ done }) => done)).toEqual(portChecks);
});

it.each([
  { freeAbovePercent: 100 },
  { freeAbovePercent: 0.5 },
  { sizeAboveBytes: -1 },
  { sizeAboveBytes: Number.NaN },
  { sizeAboveBytes: 0, force: true },
])("refuses to defragment with %o", async (options) => {
  await expect(cluster.defrag(options)).rejects.toMatchObject({ code: "E_USAGE" });
});

it("neither asks nor changes anything in a dry run", async () => {
  expect((await cluster.up({ dryRun: true, confirm: () => false })).outcome).toBe("planned");
  expect(actions()).toBe(0);
});

it("changes nothing when the signal is aborted while the question is open", async () => {
  const stop = new AbortController();
  const confirm = (): boolean => {
    stop.abort();
    return true;
  };
  await expect(cluster.up({ signal: stop.signal, confirm })).rejects.toMatchObject({ code: "E_INTERRUPTED" });
  expect(fake.machines.flatMap(({ done }) => done)).toEqual(portChecks);
});

it.each([
  ["destroy", {}],
  ["destroy", { name: "another" }],
  ["destroy", { name: "another", confirm: () => true }],
  ["drill", {}],
  ["drill", { name: "another" }],
] as const)("%s changes nothing with %o", async (call, options) => {
  await cluster.up();
  const before = actions();
  await expect(cluster[call](options)).rejects.toMatchObject({ code: "E_NOT_CONFIRMED" });
  expect(actions()).toBe(before);
});

it("destroys the cluster whose name is given", async () => {
  await cluster.up();
  expect((await cluster.destroy({ name: "tutorial" })).report?.outcome).toBe("done");
  expect(await fake.operator.ledger.formed()).toBeUndefined();
});

it("keeps the records in a dry run of destroy", async () => {
  await fake.operator.ledger.recordFormed({ clusterId: "1", at: "2026-01-01T00:00:00.000Z" });
  await cluster.destroy({ name: "tutorial", dryRun: true });
  expect(await fake.operator.ledger.formed()).toBeDefined();
});

it("does not restore the whole cluster for a request that names a namespace", async () => {
  const options = { backup: "latest", namespace: "shop" };
  await expect(cluster.restore(options)).rejects.toMatchObject({ code: "E_USAGE", next: "use `restoreNamespace`" });
});

it("does not restore the whole cluster for a request that names a prefix", async () => {
  const options = { backup: "latest", prefix: "/a" };
  await expect(cluster.restore(options)).rejects.toMatchObject({ code: "E_USAGE", next: "use `restoreKeys`" });
});

it("asks again for the new plan when the cluster has changed", async () => {
  const asked: Question[] = [];
  async function confirm(question: Question): Promise<boolean> {
    if (asked.push(question) > 1) return true;
    // Meanwhile another run starts two of the three members.
    fake.machine("c").powerOff();
    await attempt(fake);
    fake.machine("c").powerOn();
    return true;
  }
  expect((await cluster.up({ confirm })).outcome).toBe("done");
  expect(asked.map(({ plan }) => plan?.before.members["a"]?.serving === "yes")).toEqual([false, true]);
});

it("returns what is left of a run that was done in part", async () => {
  fake.machine("c").powerOff();
  const { outcome, problems } = await cluster.up();
  expect(outcome).toBe("degraded");
  expect(problems.map(({ member }) => member)).toContain("c");
});

it.each<[string, string, () => void]>([
  ["refused", "E_NO_SYSTEMD", () => (fake.machine("a").systemd = undefined)],
  ["failed", "E_MEMBER_FAILED", () => (fake.machine("c").supervisor.sabotage = ["cannot start"])],
])("throws the outcome %s with its cause %s", async (outcome, code, damage) => {
  damage();
  const error: unknown = await cluster.up().catch((thrown: unknown) => thrown);
  expect(error).toBeInstanceOf(ChangeError);
  expect(error).toMatchObject({ code, result: { outcome } });
});

it("ends a run after its stage when it is closed, and takes no more calls", async () => {
  let closed: Promise<void> | undefined;
  const seen: string[] = [];
  function onEvent(event: JobEvent): void {
    seen.push(event.type);
    if (event.type === "run" && event.event.type === "stage-done")
      closed ??= cluster.close().then(() => void seen.push("closed"));
  }
  await expect(cluster.up({ onEvent })).rejects.toMatchObject({ code: "E_INTERRUPTED" });
  await closed;
  expect(seen.slice(-2)).toEqual(["result", "closed"]);
  await expect(cluster.health()).rejects.toMatchObject({ code: "E_USAGE" });
});

it("does not open a missing file, unless a vault can supply it", async () => {
  await expect(open("no-such-file.yaml")).rejects.toMatchObject({ code: "E_NO_FILE" });
  await expect(open("no-such-file.yaml", { vaults: { from: ["vault"] } })).resolves.toHaveProperty("restore");
});

it("has every call in its reference", () => {
  const page = readFileSync(new URL("../../docs/reference/library.md", import.meta.url), "utf8");
  expect(Object.keys(cluster).filter((call) => !page.includes(`\`${call}(`))).toEqual([]);
});

it("calls back outside of its access, so that what a callback opens outlasts the call", async () => {
  const seen = new Set<unknown>();
  const confirm = async (): Promise<boolean> => {
    await Promise.resolve();
    seen.add(currentAccess());
    return true;
  };
  await cluster.up({ confirm, onEvent: () => void seen.add(currentAccess()) });
  expect([...seen]).toEqual([undefined]);
});

it("calls back within the access of a caller that has one", async () => {
  await withAccess(async () => {
    const seen = new Set<unknown>([currentAccess()]);
    await cluster.up({ onEvent: () => void seen.add(currentAccess()) });
    expect(seen.size).toBe(1);
  });
});
