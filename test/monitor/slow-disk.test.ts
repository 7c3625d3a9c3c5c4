/**
 * The monitor's state on a disk that takes longer to write than the loops pause.
 * @module-tag mocks
 * @module-tag slow
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import * as stateFile from "../../src/serve/monitor/memory.ts";
import type { FakeWorld } from "../fake/fake-world.ts";
import { startReceiver, type Receiver } from "./receiver.ts";
import { Simulated } from "./simulated.ts";
import { eventually, startMonitor, type Started } from "./started.ts";

type Memory = stateFile.Memory;

/** Writes of a state for which `holds` is true wait until it is false. */
const disk: { holds: (memory: Memory) => boolean; held: number } = { holds: () => false, held: 0 };
const { writeMemory } = stateFile;

async function writeSlowly(path: string, memory: Memory): Promise<void> {
  const copy = structuredClone(memory);
  while (disk.holds(copy)) {
    disk.held += 1;
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
  await writeMemory(path, copy);
}

let site: Simulated;
let world: FakeWorld;
let receiver: Receiver;
let monitor: Started;

function stored(): Memory {
  const folder = join(site.folder, ".serve/clusters");
  const name = readdirSync(folder).find((one) => /^\w+\.json$/.test(one))!;
  return JSON.parse(readFileSync(join(folder, name), "utf8")) as Memory;
}

beforeEach(async () => {
  vi.spyOn(stateFile, "writeMemory").mockImplementation(writeSlowly);
  site = new Simulated(mkdtempSync(join(tmpdir(), "quorate-monitor-")));
  [world, receiver] = await Promise.all([site.add("one"), startReceiver()]);
  monitor = await startMonitor(site.folder, site.open, {
    clusters: ["."],
    pace: { api: "100ms", standby: "200ms" },
    notify: { webhooks: [receiver.url], after: "100ms" },
  });
  await eventually(monitor.state).toMatchObject({ health: "healthy", duty: { role: "active" } });
  disk.held = 0;
});
afterEach(async () => {
  disk.holds = () => false;
  await monitor.close();
  vi.restoreAllMocks();
  receiver.close();
  rmSync(site.folder, { recursive: true });
});

test("a notification is not sent before it is stored", async () => {
  disk.holds = ({ outbox }) => outbox.length > 0;
  world.machine("b").powerOff();
  await eventually(() => disk.held).toBeGreaterThan(0);
  await monitor.observeMore();
  expect(receiver.accepted).toEqual([]);
  disk.holds = () => false;
  await eventually(() => receiver.about("member-down")).toEqual(["firing b"]);
});

test("the lease is kept until the state says what was sent", async () => {
  disk.holds = ({ reported, outbox }) => outbox.length < reported.length;
  world.machine("b").powerOff();
  await eventually(() => disk.held).toBeGreaterThan(0);
  const closed = monitor.close();
  const { held } = disk;
  await eventually(() => disk.held).toBeGreaterThan(held + 5);
  expect(site.unclosed).toBe(1);
  disk.holds = () => false;
  await closed;
  expect(stored().outbox.length).toBeLessThan(stored().reported.length);
});
