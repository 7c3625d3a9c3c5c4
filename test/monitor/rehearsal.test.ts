/** The schedule of rehearsals, and its task on the fake world. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { describe, expect, onTestFinished, test } from "vitest";
import { readRehearsals } from "../../src/adapters/records/rehearsals.ts";
import { QuorateError, type ErrorCode } from "../../src/base/errors/errors.ts";
import type { Connection } from "../../src/cluster-file/connection.ts";
import { readConnectionText } from "../../src/cluster-file/load-connection.ts";
import { emptyMemory } from "../../src/serve/monitor/memory.ts";
import { rehearsalTask } from "../../src/serve/monitor/runs/rehearsal-task.ts";
import { runTask } from "../../src/serve/monitor/runs/task.ts";
import { schedulesOf } from "../../src/serve/monitor/schedule/due.ts";
import { jobs } from "../../src/serve/monitor/schedule/jobs.ts";
import type { Watched } from "../../src/serve/monitor/watched.ts";
import { Simulated } from "./simulated.ts";

const read = (text: string): Connection => readConnectionText(text, { file: "cluster.yaml", cwd: "/srv" }).connection;
const members = "name: one\nallow-single: true\nmembers: { a: 10.64.3.7 }\n";
const weekly = "backup: { rehearse-every: 7d }\n";
const weekMs = 7 * 86_400_000;

describe("the setting", () => {
  test.each([members, "kube: shop\n", "container: etcd\n"])("is read beside %j", (target) => {
    expect(read(`${target}${weekly}`).backup?.rehearseEveryMs).toBe(weekMs);
  });

  test.each([
    [`${members}backup: { rehearse-every: 59s }`, "too short"],
    [`endpoints: 127.0.0.1:1\n${weekly}`, "not only endpoints"],
  ])("is refused in %j", (text, message) => expect(() => read(text)).toThrow(message));
});

describe("the schedule", () => {
  const now = Date.parse("2026-03-11T12:00Z");
  const tested = { state: { latest: {}, latestProven: {} } };

  function nextAt(text: string, last: readonly object[], vaults: object = tested): number | "off" | undefined {
    const observed = { rehearsals: { value: { state: { last } } }, backups: { value: vaults } };
    const watched = { loaded: { connection: read(`${members}${text}`) }, memory: emptyMemory(), ...observed };
    const schedule = schedulesOf(watched as unknown as Watched, now).find(({ job }) => job === "rehearsal");
    return schedule === undefined ? "off" : schedule.nextAt;
  }

  test("is off by default", () => expect(nextAt("backup: { every: 1h }", [])).toBe("off"));

  test("is due at once when no restore was rehearsed", () => {
    expect(nextAt(weekly, [{ repair: "recover", at: now }])).toBe(now);
  });

  test.each([true, false])("counts from anybody's last rehearsal (would work: %s)", (wouldWork) => {
    expect(nextAt(weekly, [{ repair: "restore", at: now - 1_000, wouldWork }])).toBe(now - 1_000 + weekMs);
  });

  test("waits for the first backup and its test restore", () => {
    expect(nextAt(weekly, [], { state: {} })).toBeUndefined();
    expect(nextAt(weekly, [], { state: { latest: {} }, due: "proof" })).toBeUndefined();
  });

  test("waits for the maintenance window", () => {
    expect(nextAt(`${weekly}maintenance: { window: Sat 02:00-04:00 }`, [])).toBe(Date.parse("2026-03-14T02:00Z"));
  });

  test.each([
    ["healthy", undefined, false],
    ["healthy", {}, true],
    ["degraded", undefined, true],
    [undefined, undefined, true],
  ])("with the health %s and the incident %j, held: %s", (health, open, isHeld) => {
    const watched = { api: { fresh: { health } }, healer: { incidents: { open } } } as unknown as Watched;
    expect(jobs.find(({ job }) => job === "rehearsal")?.isHeld?.(watched)).toBe(isHeld);
  });
});

describe("the task", () => {
  /** Rehearses on a fake world whose vaults fail with this code. @param yields an incident begins meanwhile */
  async function rehearse(code: ErrorCode, yields = false) {
    const site = new Simulated(mkdtempSync(join(tmpdir(), "quorate-rehearsal-")));
    const world = await site.add("one");
    let hasYielded = false;
    async function backups(): Promise<never> {
      while (yields !== hasYielded) await pause(10);
      throw new QuorateError(code, "as the test asks");
    }
    const watched = site.watch(world, async (spec) => ({ ...(await site.open(spec)), backups }));
    onTestFinished(() => watched.close().then(() => rmSync(site.folder, { recursive: true })));
    const task = rehearsalTask(watched, () => (hasYielded = yields));
    const ended = await runTask(watched, task, "rehearsal", {}).catch((error: unknown) => error);
    const runs = await watched.asking((cluster) => watched.runs.page(cluster, undefined));
    const outcome = runs.find(({ command }) => command === "rehearsal")?.outcome;
    return { ended, outcome, recorded: readRehearsals(world.spec.stateDir) };
  }

  test("records an obstacle, and has done its job", async () => {
    expect(await rehearse("E_BACKUP_KEY")).toMatchObject({
      ended: { ok: true, message: "a restore would not work: as the test asks (E_BACKUP_KEY)" },
      outcome: "degraded",
      recorded: [{ wouldWork: false }],
    });
  });

  test("has no result when another run takes the lock first", async () => {
    expect(await rehearse("E_LOCKED")).toMatchObject({
      ended: { code: "E_LOCKED" },
      outcome: "interrupted",
      recorded: [],
    });
  });

  test("has no result when it gives way to an incident, whatever fails then", async () => {
    expect(await rehearse("E_VAULT", true)).toMatchObject({
      ended: { code: "E_CHANGED" },
      outcome: "interrupted",
      recorded: [],
    });
  });
});
