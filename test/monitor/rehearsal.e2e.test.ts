/** Scheduled rehearsals on real members. The tests build on each other. */
import { appendFileSync, mkdirSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { loadSpec } from "../../src/cluster-file/load.ts";
import { metricsText } from "../../src/serve/monitor/metrics/text.ts";
import { open } from "../../src/index.ts";
import { whileLocked } from "../../src/jobs/run/locking.ts";
import { openWorld } from "../../src/world/open.ts";
import { startReceiver, type Receiver } from "./receiver.ts";
import { eventually, startMonitor, type Started } from "./started.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

const cluster = new LocalCluster("3.5.30");
const file = join(cluster.folder, "cluster.yaml");
const records = join(cluster.folder, ".quorate/trial");
let receiver: Receiver;
let monitor: Started;
const schedule = () => monitor.state().schedules.find(({ job }) => job === "rehearsal");
const runs = () => monitor.state().runs.filter(({ command }) => command.includes("--rehearse"));

async function advised(): Promise<string[]> {
  const advice = await (await open(file)).advise();
  return advice.flatMap(({ id, severity }) => (id.includes("rehears") ? `${id} ${severity}` : []));
}

beforeAll(async () => {
  await cluster.start();
  await cluster.must("backup");
  receiver = await startReceiver();
  const settings = { pace: { api: "500ms", standby: "1s" }, notify: { webhooks: [receiver.url] } };
  monitor = await startMonitor(cluster.folder, openWorld, settings);
});
beforeEach(({ onTestFailed }) => onTestFailed(() => console.log(monitor.lines.join("\n"))));
afterAll(async () => {
  await monitor.close();
  receiver.close();
  await cluster.leave();
});

test("a rehearsal that is due waits for the lock, and then finds that a restore would work", async () => {
  expect(await advised()).toEqual(["restore-unrehearsed note"]);
  const spec = await loadSpec(file);
  const world = await openWorld(spec);
  await whileLocked(spec, world, "another run", async () => {
    appendFileSync(file, "backup: { rehearse-every: 7d }\n");
    await eventually(() => monitor.lines.join("\n")).toContain("rehearsal did not start: E_LOCKED");
    expect([schedule()?.last, runs()]).toEqual([undefined, []]);
  }).finally(() => world.close());
  await eventually(runs).toMatchObject([{ command: "quorate restore --rehearse (serve: schedule)", outcome: "done" }]);
  await eventually(() => metricsText(monitor.list())).toContain(
    'quorate_rehearsal_would_work{cluster="trial",repair="restore"} 1',
  );
  await eventually(() => schedule()?.nextAt).toBeGreaterThan(Date.now() + 6 * 86_400_000);
  expect((await (await open(file)).backups()).rehearsals).toMatchObject([{ repair: "restore", wouldWork: true }]);
  expect(await advised()).toEqual([]);
});

test("an obstacle that the command line finds raises an alert, and advice", async () => {
  const [name = ""] = readdirSync(join(records, "backups/backups"));
  const snapshot = join(records, "backups/backups", name, "snapshot.db.gz");
  rmSync(snapshot);
  mkdirSync(snapshot);
  expect((await cluster.quorate("restore", "--rehearse")).code).toBe(1);
  await eventually(() => receiver.about("rehearsal-failed")).toEqual(["firing restore"]);
  expect(await advised()).toEqual(["rehearsal-failed warn"]);
  expect(monitor.state().advice).toContainEqual(expect.objectContaining({ id: "rehearsal-failed" }));
});

test("a rehearsal that an operator starts ends that alert", async () => {
  await cluster.must("backup");
  const { digest } = await monitor.prepare("trial", "rehearse");
  await monitor.perform("trial", "rehearse", digest, "ann");
  await eventually(() => receiver.about("rehearsal-failed")).toEqual(["firing restore", "resolved restore"]);
});

test("none starts during an incident", async () => {
  await cluster.must("stop", "--yes");
  await eventually(() => monitor.state().health).toBe("down");
  await monitor.close();
  for (const gone of [join(records, "rehearsals.json"), join(cluster.folder, ".serve")])
    rmSync(gone, { recursive: true });
  monitor = await startMonitor(cluster.folder, openWorld);
  await eventually(() => monitor.state().duty.role).toBe("active");
  await eventually(() => schedule()?.nextAt).toBeLessThan(Date.now() + 86_400_000);
  await monitor.observeMore();
  expect([runs().length, schedule()]).toMatchObject([2, { running: false, last: undefined }]);
});
