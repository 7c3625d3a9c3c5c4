/** What every kind of place does for one real member. etcdctl and the place's own tools judge. */
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { Disturbance, LockHolder, StopEffect } from "../../src/adapters/host/host.ts";
import { setOff, type Consequence } from "../../src/adapters/host/set-off.ts";
import { insist, keysOf, putKeys, untilServing, type Keys } from "../harness/etcdctl.ts";
import type { WithEtcdctl } from "../harness/place.ts";
import { RemoteRuns, type Launch, type RemoteRun } from "./remote-runs.ts";
import type { Found, Target } from "./run.ts";

export interface Subject {
  readonly target: Target;
  /** With some of its settings. */
  readonly found: Found;
  readonly stopEffects: readonly StopEffect[];
  /** What quorate does about each of `disturbances`. One that sets nothing off is left out. */
  readonly answers?: Partial<Record<Disturbance["kind"], Consequence["answer"]>>;
  /** Its data directory, as this process finds it. */
  readonly files: string;
  readonly launch: Launch;
  readonly etcdctl: WithEtcdctl["etcdctl"];
  /** Whether its etcd has a process. */
  runs(): Promise<boolean>;
  /** Whether the unit runs that depends on it. Absent without one. */
  dependentRuns?(): Promise<boolean>;
  /** All that its owner has defined, as a text. */
  definition(): Promise<string>;
}

export interface Contract {
  /** For further tests of one kind, which follow the contract's. */
  inRun<T>(work: (run: RemoteRun) => Promise<T>, target?: Target): Promise<T>;
}

/** Longer than the restart policy of any subject waits. */
const restartMs = 4_000;

const disturbances: readonly Disturbance[] = [
  { kind: "stop" },
  { kind: "kill" },
  { kind: "freeze", seconds: 600 },
  { kind: "cut", seconds: 600 },
  { kind: "helper" },
];

export const eventually = <T>(read: () => Promise<T>): ReturnType<typeof expect.poll<Promise<T>>> =>
  expect.poll(read, { timeout: 120_000, interval: 500 });

const holderOf = (run: string): LockHolder => ({
  operator: "ops",
  machine: "desk",
  pid: 4242,
  command: "quorate recover",
  since: "2026-01-01T00:00:00.000Z",
  run,
});

async function idsOf(etcd: WithEtcdctl, member: string): Promise<{ clusterId: string; memberId: string }> {
  const fields = await insist(etcd, member, ["endpoint", "status", "--write-out=fields"]);
  const idOf = (name: string): string => {
    const decimal = new RegExp(`"${name}" : (\\d+)`).exec(fields)?.[1];
    if (decimal === undefined) throw new Error(`etcdctl prints no ${name}\n${fields}`);
    return BigInt(decimal).toString(16);
  };
  return { clusterId: idOf("ClusterID"), memberId: idOf("MemberID") };
}

/** Declares the tests. Each goes on from the state that the last one left, in a new run, as after an interruption. */
export function placeContract(setUp: () => Promise<Subject>): Contract {
  let subject: Subject;
  let etcd: WithEtcdctl;
  let runs: RemoteRuns;
  let before: { readonly keys: Keys; readonly ids: object; readonly definition: string };
  const inRun: Contract["inRun"] = (work, target = subject.target) => runs.inRun(target, work);

  beforeAll(async () => {
    subject = await setUp();
    const { name } = subject.found;
    runs = new RemoteRuns(subject.launch);
    etcd = { members: [name], etcdctl: subject.etcdctl };
    await untilServing(etcd);
    const keys = await putKeys(etcd, name, "kept", 20);
    before = { keys, ids: await idsOf(etcd, name), definition: await subject.definition() };
  }, 1_800_000);
  afterAll(() => runs?.end());

  test("a running member is found with its name, data directory and settings", async () => {
    expect(await inRun((run) => run.found())).toMatchObject(subject.found);
  });

  test("its observation has its state, the IDs of its data, and its log", async () => {
    expect(await subject.runs()).toBe(true);
    await inRun(async (run) => {
      expect(await run.observe()).toMatchObject({ service: { state: "running" }, data: before.ids });
      await insist(etcd, subject.found.name, ["defrag"]);
      await eventually(async () => (await run.observe()).service.logTail.join("\n")).toContain("finished defragment");
    });
  });

  test("it says what a stop, a kill, a freeze, a cut and a helper would set off", async () => {
    const { stopEffects } = await inRun((run) => run.observe());
    expect(stopEffects).toEqual(subject.stopEffects);
    const answers = disturbances.flatMap((one) =>
      setOff(subject.found.name, one, stopEffects ?? []).map(({ answer }) => [one.kind, answer]),
    );
    expect(Object.fromEntries(answers)).toEqual(subject.answers ?? {});
  });

  test("the lock excludes a second holder until it is released", async () => {
    await inRun((first) =>
      inRun(async (second) => {
        expect(await first.lock(holderOf("first"))).toBeUndefined();
        expect(await second.lock(holderOf("second"))).toMatchObject(holderOf("first"));
        await first.unlock();
        expect(await second.lock(holderOf("second"))).toBeUndefined();
      }),
    );
  });

  test("a stop leaves it stopped, and a second stop is harmless", async () => {
    await inRun(async (run) => {
      await run.stop();
      expect(await subject.runs()).toBe(false);
      await run.stop();
    });
    await pause(restartMs);
    expect(await subject.runs()).toBe(false);
    if (subject.dependentRuns !== undefined) expect(await subject.dependentRuns()).toBe(false);
  });

  test("a stopped member is found as before, and observed with the IDs of its data", async () => {
    await inRun(async (run) => {
      expect(await run.found()).toMatchObject(subject.found);
      expect(await run.observe()).toMatchObject({ service: { state: "stopped" }, data: before.ids });
    });
  });

  test("its files are listed and read while it is down", async () => {
    const wal = join(subject.files, "member/wal");
    const sizes = readdirSync(wal).map((name) => [name, statSync(join(wal, name)).size] as const);
    const pages = readFileSync(join(subject.files, "member/snap/db")).subarray(4_096, 16_384);
    await inRun(async (run) => {
      expect(await run.list("member/wal")).toEqual(Object.fromEntries(sizes));
      expect(await run.read("member/snap/db", 4_096, 12_288)).toBe(pages.toString("hex"));
    });
  });

  test("a start brings the same member back with its keys, and what has stopped with it", async () => {
    await inRun(async (run) => {
      await run.start();
      expect(await keysOf(etcd, subject.found.name)).toMatchObject(before.keys);
      await eventually(async () => (await run.observe()).service.state).toBe("running");
    });
    expect(await idsOf(etcd, subject.found.name)).toEqual(before.ids);
    if (subject.dependentRuns !== undefined) await eventually(async () => subject.dependentRuns?.()).toBe(true);
  });

  test("the undo of a kill brings the same member back, and what has gone down with it", async () => {
    await inRun(async (run) => {
      const startOf = async (): Promise<string> => {
        const { state, pid, invocation } = (await run.observe()).service;
        return `${state} ${pid} ${invocation}`;
      };
      const killed = await startOf();
      await run.kill();
      await eventually(startOf).toSatisfy((start: string) => start.startsWith("running") && start !== killed);
    });
    expect(await keysOf(etcd, subject.found.name)).toMatchObject(before.keys);
    if (subject.dependentRuns !== undefined) await eventually(async () => subject.dependentRuns?.()).toBe(true);
  });

  test("its owner's definition is the same afterwards", async () => {
    await eventually(() => subject.definition()).toBe(before.definition);
  });

  return { inRun };
}
