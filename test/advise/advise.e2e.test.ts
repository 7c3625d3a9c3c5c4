import { spawn } from "node:child_process";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { openWorld } from "../../src/world/open.ts";
import { adviceOf } from "../../src/jobs/advise/collect-advice.ts";
import { readSpecFile } from "../../src/cluster-file/load.ts";
import { applyPlan } from "../../src/jobs/run/apply-plan.ts";
import { planAgain } from "../../src/jobs/run/plan-again.ts";
import { planOf, survey } from "../../src/jobs/run/survey/survey.ts";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";
import { until } from "../support/until.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import type { World } from "../../src/world/world.ts";
import type { Goal } from "../../src/engine/plan/plan.ts";

/** Advice on a real cluster, from its processes and its members' status. */
const folder = mkdtempSync(join(tmpdir(), "quorate-advise-"));
const file = join(folder, "cluster.yaml");

async function read(ports: readonly number[], settings: string): Promise<Spec> {
  const members = [0, 1, 2].map(
    (index) => `  m${index}: { client: { port: ${ports[index]} }, peer: { port: ${ports[index + 3]} } }\n`,
  );
  const etcd = `etcd: { version: 3.5.30, settings: ${settings} }\n`;
  writeFileSync(
    file,
    `name: advised\nhosts: local\nmembers:\n${members.join("")}${etcd}release: { sources: [given], from: ${etcdFolder("3.5.30")} }\n`,
  );
  return (await readSpecFile(file, { cwd: folder, env: process.env })).spec;
}

async function reach(spec: Spec, goal: Goal): Promise<void> {
  const world = await openWorld(spec, { warn: () => undefined });
  try {
    const report = await planAgain(async () => {
      const surveyed = await survey(spec, world);
      const plan = planOf(surveyed, { goal });
      return applyPlan({ spec, world, survey: surveyed, plan, command: "test" });
    });
    expect([report.outcome, report.failure]).toEqual(["done", undefined]);
  } finally {
    await world.close();
  }
}

async function advised(spec: Spec): Promise<string[]> {
  const world: World = await openWorld(spec, { warn: () => undefined });
  try {
    return (await adviceOf(spec, world)).map(
      ({ severity, id, member }) => `${severity} ${id}${member === undefined ? "" : ` ${member}`}`,
    );
  } finally {
    await world.close();
  }
}

let ports: number[] = [];
let spec: Spec;
beforeAll(async () => {
  ports = await freePorts(6);
  spec = await read(
    ports,
    "{ auto-compaction-retention: 1h, feature-gates: LeaseCheckpoint=true, warning-apply-duration: 200ms }",
  );
  await reach(spec, "running");
}, 120_000);
afterAll(async () => {
  await reach(spec, "stopped");
  rmSync(folder, { recursive: true, force: true });
}, 120_000);

const ofVersion = [
  "warn watch-too-wide",
  "warn alarm-drops-roles",
  "warn read-too-wide",
  "warn handshake-stall",
  "note defragment-unsynced",
  "note snapshot-unsynced",
  "note upgrade-check",
];

test("a new cluster gets advice only about known bugs of its version", async () => {
  expect(await advised(spec)).toEqual(ofVersion);
});

test("processes that do not match a changed cluster file are reported", async () => {
  const changed = await read(ports, "{ auto-compaction-retention: 2h }");
  expect(await advised(changed)).toEqual(["warn runs-otherwise", ...ofVersion]);
});

test("a member that is down is critical, because the quorum has no spare member", async () => {
  const world = await openWorld(spec, { warn: () => undefined });
  const surveyed = await survey(spec, world).finally(() => world.close());
  const host = surveyed.observation.hosts["m1"];
  if (host?.reach !== "reachable" || host.service.pid === undefined) throw new Error("m1 does not run");
  process.kill(host.service.pid, "SIGKILL");
  const reported = await advised(spec);
  expect(reported.filter((one) => one.startsWith("critical"))).toEqual(["critical member-down m1"]);
});

test("a member that is down gets no advice for the flags of another etcd with its name", async () => {
  const [client, peer] = (await freePorts(2)).map((port) => `http://127.0.0.1:${port}`);
  const before = await advised(spec);
  const flags = [`--listen-client-urls=${client}`, `--advertise-client-urls=${client}`, `--listen-peer-urls=${peer}`];
  const namesake = spawn(
    join(etcdFolder("3.5.30"), "etcd"),
    ["--name=m1", `--data-dir=${join(folder, "other")}`, "--unsafe-no-fsync", "--enable-pprof", ...flags],
    { stdio: "ignore" },
  );
  onTestFinished(() => void namesake.kill("SIGKILL"));
  await until(() => existsSync(join(folder, "other", "member", "wal")));
  expect(await advised(spec)).toEqual(before);
});
