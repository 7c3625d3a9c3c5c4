import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { fieldsOf } from "../../src/cluster-file/text/fields.ts";
import { afterApplying } from "../../src/jobs/run/applied/history.ts";
import { Simulated } from "./simulated.ts";
import { eventually, startMonitor } from "./started.ts";

test("Apply is offered again after a repair by hand, long before the hosts are due", async () => {
  const site = new Simulated(mkdtempSync(join(tmpdir(), "quorate-monitor-")));
  onTestFinished(() => rmSync(site.folder, { recursive: true }));
  const world = await site.add("one");
  const text = readFileSync(world.spec.file, "utf8");
  writeFileSync(world.spec.file, text.replace("3.5.30 }", "3.5.30, settings: { snapshot-count: 5000 } }"));
  for (const name of ["a", "b", "c"]) world.machine(name).readOnly = true;
  const monitor = await startMonitor(site.folder, site.open, { clusters: ["."], pace: { api: "100ms", hosts: "1h" } });
  onTestFinished(() => monitor.close());
  await eventually(() => monitor.state().unavailable?.apply).toBe("plan-refused");

  for (const name of ["a", "b", "c"]) world.machine(name).readOnly = false;
  await eventually(() => monitor.state().unavailable?.apply).toBeUndefined();
  expect(monitor.state().drift?.plan.refused).toBe(false);
}, 200_000);

test("the plan of an older cluster file is the refusal that `up` would give", async () => {
  const site = new Simulated(mkdtempSync(join(tmpdir(), "quorate-monitor-")));
  onTestFinished(() => rmSync(site.folder, { recursive: true }));
  const world = await site.add("one");
  const first = readFileSync(world.spec.file, "utf8");
  const withCount = (count: number) => first.replace("3.5.30 }", `3.5.30, settings: { snapshot-count: ${count} } }`);
  const applied = (text: string) => ({ text, fields: fieldsOf(text, { file: world.spec.file, env: {} }, String) });
  const by = (operator: string) => ({ at: "2027-01-01T00:00:00.000Z", operator, machine: "laptop" });
  const older = afterApplying(undefined, applied(withCount(5000)), by("alice"));
  await world.session().ledger.recordAppliedFile(afterApplying(older, applied(withCount(6000)), by("bob")));
  writeFileSync(world.spec.file, older.text);
  const monitor = await startMonitor(site.folder, site.open, { clusters: ["."], pace: { api: "100ms", hosts: "1h" } });
  onTestFinished(() => monitor.close());
  await eventually(() => monitor.state().drift).toBeDefined();

  const { drift, unavailable } = monitor.state();
  expect(drift?.plan).toMatchObject({ refused: true, stages: [], settings: undefined });
  expect(drift?.plan.problems).toMatchObject([{ code: "E_LATER_CHANGE", message: expect.stringContaining("bob on") }]);
  expect(unavailable?.apply).toBe("plan-refused");
}, 200_000);
