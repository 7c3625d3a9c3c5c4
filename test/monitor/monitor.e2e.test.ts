/** One cluster of real etcd processes, which the tests use in order. */
import { appendFileSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import type { Action } from "../../src/serve/monitor/state.ts";
import { openAuthority } from "../../src/adapters/pki/open-authority.ts";
import { whileLocked } from "../../src/jobs/run/locking.ts";
import { asSignedIn } from "../../src/world/actor.ts";
import { openWorld } from "../../src/world/open.ts";
import { TrustSite } from "../trust/site.ts";
import { startReceiver, type Receiver } from "./receiver.ts";
import { eventually, startMonitor, type Started } from "./started.ts";

let site: TrustSite;
let receiver: Receiver;
let monitor: Started;
const start = () => startMonitor(site.folder, openWorld, { notify: { webhooks: [receiver.url] } });
const state = () => monitor.state();
const edit = (from: RegExp, to: string) => writeFileSync(site.file, readFileSync(site.file, "utf8").replace(from, to));
const scheduled = () => state().runs.filter(({ command }) => command.endsWith("(serve: schedule)"));

async function perform(action: Action) {
  const { digest } = await monitor.prepare("trust", action);
  const { run } = await asSignedIn("ann", () => monitor.perform("trust", action, digest, "ann from 127.0.0.1"));
  expect(await monitor.run("trust", run)).toMatchObject({
    command: expect.stringContaining("ann from 127.0.0.1"),
    operator: expect.stringMatching(/^ann@/),
  });
  await eventually(() => monitor.lines.join("\n")).toContain(`run ${run} ended`);
  return monitor.run("trust", run);
}

beforeAll(async () => {
  [site, receiver] = await Promise.all([TrustSite.of("3.5.30"), startReceiver()]);
  monitor = await start();
});
beforeEach(({ onTestFailed }) => onTestFailed(() => console.log(monitor.lines.join("\n"))));
afterAll(async () => {
  await monitor.close();
  receiver.close();
  await site.leave();
});

test("a cluster that does not exist yet is unknown, and observing it creates nothing", async () => {
  await eventually(() => state().drift?.drifted).toBe(true);
  expect([state().health, state().quorum, state().duty.role]).toEqual(["unknown", undefined, "undecided"]);
  expect(existsSync(join(site.folder, ".quorate"))).toBe(false);
});

test("shows the cluster once it has been created, without a secret", async () => {
  // The certificates are issued 340 days ago, for the tests of renewal.
  const clock = { now: () => Date.now() - 340 * 86_400_000 };
  const authority = openAuthority(await site.spec(), { clock });
  await authority.client();
  await site.up({}, {}, (world) => ({ ...world, authority, clock: { ...world.clock, ...clock } }));
  const member = { healthy: true, voter: true, version: "3.5.30", host: { reachable: true, unit: "running" } };
  await eventually(state).toMatchObject({
    ...{ health: "healthy", alarms: [], hashes: { verdict: "equal" }, duty: { role: "active" } },
    ...{ quorum: { voters: 3, needed: 2, live: 3, spare: 1 }, members: [member, member, member] },
    runs: [{ command: "a test", outcome: "done" }],
  });
  expect(monitor.history("trust")?.members["m0"]?.dbBytes.at(-1)).toBeGreaterThan(10_000);
  expect(JSON.stringify([state(), monitor.lines])).not.toMatch(/PRIVATE KEY|secret-path/);
});

test("renews certificates only in the maintenance window, and reports that they are fine again", async () => {
  const day = new Date(Date.now() + 3 * 86_400_000).toUTCString().slice(0, 3);
  appendFileSync(site.file, `maintenance: { renew: true, window: ${day} 02:00-04:00 }\n`);
  await eventually(() => receiver.about("certificate-due").at(-1)).toBe("firing");
  await monitor.observeMore();
  expect([state().schedules[0]?.job, scheduled()]).toEqual(["renewal", []]);
  edit(/window: .* }/, "window: 00:00-00:00 }");
  await eventually(() => receiver.about("certificate-due").at(-1)).toBe("resolved");
  await eventually(scheduled).toMatchObject([{ command: "quorate certs renew (serve: schedule)", outcome: "done" }]);
  await eventually(() => state().drift).toMatchObject({ drifted: false, pendingSince: undefined });
});

test("a second monitor stands by; a killed leader is reported once, also after the second has taken over", async () => {
  const second = await start();
  await eventually(() => second.state().duty).toMatchObject({ role: "standby", holder: { pid: process.pid } });
  const { leader = "", leaderChanges } = state();
  const firing = () => receiver.about("member-down").filter((one) => one === `firing ${leader}`);
  receiver.accepted.length = 0;
  process.kill(site.pids()[leader]!, "SIGKILL");
  await eventually(state).toMatchObject({ health: "degraded", quorum: { live: 2, spare: 0 } });
  await eventually(() => state().leaderChanges).toBeGreaterThan(leaderChanges);
  await eventually(firing).toHaveLength(1);
  await monitor.close();
  monitor = second;
  await eventually(() => state().duty.role).toBe("active");
  await monitor.observeMore();
  expect(firing()).toHaveLength(1);
});

test("an action is refused with another digest, and while another run has the lock", async () => {
  const { digest } = await monitor.prepare("trust", "apply");
  await expect(monitor.perform("trust", "apply", "other", "ann")).rejects.toMatchObject({ code: "E_CHANGED" });
  const locked = site.inWorld((spec, world) =>
    whileLocked(spec, world, "another run", () => monitor.perform("trust", "apply", digest, "ann")),
  );
  await expect(locked).rejects.toMatchObject({ code: "E_LOCKED", message: expect.stringContaining("another run") });
  expect(Object.keys(site.pids())).toHaveLength(2);
});

test("applies the plan that it has shown, and reports the recovery", async () => {
  const dead = state().members.find(({ role }) => role === "silent")?.name;
  expect(await perform("apply")).toMatchObject({ outcome: "done", current: [] });
  expect(Object.keys(site.pids())).toHaveLength(3);
  await eventually(() => receiver.about("member-down")).toContain(`resolved ${dead}`);
});

test("follows a run of the command line as it happens", async () => {
  const ended = site.up({ goal: "restarted", only: ["m1"] });
  await eventually(() => state().runs[0]).toMatchObject({ command: "a test", outcome: "running" });
  await ended;
  await eventually(() => state().runs[0]?.outcome).toBe("done");
  expect(monitor.changes).toContainEqual({ type: "run", id: "trust", run: state().runs[0]?.run });
});

test("runs a drill that is due, and not again after a restart", async () => {
  appendFileSync(site.file, "drill: { every: 7d, faults: [transfer-leadership] }\n");
  await eventually(() => state().drills).toMatchObject([{ verdict: "held" }]);
  await monitor.close();
  monitor = await start();
  await eventually(() => state().schedules.at(-1)?.nextAt).toBeGreaterThan(Date.now() + 6 * 86_400_000);
});

test("takes and proves a backup on request, although the file names no vault", async () => {
  const run = await perform("backup");
  expect(run?.lines.map(({ text }) => text.trim().split(" ")[0]).slice(1)).toEqual([
    "saved",
    "restore-tested:",
    "done",
  ]);
  await eventually(() => state().backups?.list).toMatchObject([{ proof: "proven", rtoMs: expect.any(Number) }]);
});

test("repeats a proof on schedule", async () => {
  const { provenAt = Infinity } = state().backups?.latest ?? {};
  appendFileSync(site.file, "backup: { verify-every: 1s }\n");
  await eventually(() => state().backups?.latest?.provenAt).toBeGreaterThan(provenAt);
  expect(state().backups?.list).toHaveLength(1);
});

test("catches up a backup that was missed, and applies retention", async () => {
  const old = state().backups?.latest?.name;
  await monitor.close();
  edit(/backup: .*/, "backup: { every: 2s, keep: { last: 1 } }");
  monitor = await start();
  await eventually(() => state().backups?.list.map(({ name }) => name === old)).toEqual([false]);
  await eventually(() => scheduled().map(({ command, outcome }) => `${command} ${outcome}`)).toContain(
    "quorate backup (serve: schedule) done",
  );
});

test("archives changes when the file asks for it", async () => {
  edit(/backup: .*/, "backup: { archive: true }");
  await eventually(() => scheduled()[0]).toMatchObject({ command: "quorate archive (serve: schedule)" });
  const { header } = await site.inWorld(async ({ members }, { cluster }) =>
    (await cluster.member(members[0]!.client.url).keys()).kv.put("key", "value"),
  );
  await eventually(() => state().archive).toMatchObject({ running: true, revision: String(header?.revision) });
});

test("reports a scheduled backup that fails, and has it in the journal", async () => {
  edit(/backup: .*/, "backup: { every: 2s, to: [./cluster.yaml/vault] }");
  await eventually(() => receiver.about("schedule-failed")).toContain("firing backup");
  await eventually(() => scheduled().map(({ outcome }) => outcome)).toContain("failed");
});
