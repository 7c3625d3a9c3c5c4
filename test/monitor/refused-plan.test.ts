import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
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
