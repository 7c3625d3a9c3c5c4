/**
 * Restores on the fake world, with a fault at every step boundary.
 * @module-tag slow
 */
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { fenceAddress } from "../../src/cluster-file/fence.ts";
import { restoreDeviations } from "../../src/engine/conformance/restored.ts";
import { plannedClusterId } from "../../src/engine/observe/facts-of.ts";
import { keptPath, restoreRecordPath } from "../../src/engine/observe/restore-record.ts";
import { survey } from "../../src/jobs/run/survey/survey.ts";
import { mayHaveUnfinishedRepair } from "../../src/jobs/status/unfinished-run.ts";
import { attempt, type Attempt, type AttemptOptions } from "../fake/attempt.ts";
import { placeOf, readIdentity, writeIdentity } from "../fake/fake-identity.ts";
import type { FakeWorld } from "../fake/fake-world.ts";
import { CountingWorld, killedIn, restore, running, undo } from "../fake/restoring.ts";
import { sampleSpec, type SampleSpecOptions } from "../fake/sample-spec.ts";
import { spreadPoints } from "../support/matrix.ts";

const codes = ({ plan, error, report }: Attempt): unknown[] =>
  [...(plan?.problems ?? []), error, report?.failure].flatMap((one) => one?.code ?? []);
const openMembers = ({ machines }: FakeWorld): string[] =>
  machines.flatMap(({ supervisor: { process } }) =>
    process?.listen.client.join().includes(fenceAddress) === false ? process.identity.clusterId : [],
  );

async function expectRestored(world: FakeWorld, last: Attempt): Promise<void> {
  expect([last.report?.outcome ?? "done", ...codes(last)]).toEqual(["done"]);
  expect(last.plan?.clusterId).not.toBe(plannedClusterId(world.spec));
  expect(openMembers(world)).toEqual(world.machines.map(() => last.plan?.clusterId));
  expect((await attempt(world)).plan).toMatchObject({ stages: [], problems: [] });
  expect(world.etcd.amnesia).toEqual([]);
}

describe("a restore", () => {
  it.each<SampleSpecOptions>([{}, { members: 1 }, { members: 5, wal: true }, { kind: "process" }, { tls: false }])(
    "replaces a running cluster, and builds one on new hosts: %j",
    async (options) => {
      for (const world of [await running(options), new CountingWorld(sampleSpec(options))])
        await expectRestored(world, await restore(world));
    },
  );

  it("stops and starts each member once", async () => {
    const steps = (await restore(await running())).plan?.stages.flatMap((stage) => stage.steps) ?? [];
    expect(steps.filter(({ kind }) => kind.endsWith("-member")).map(({ kind, member }) => `${kind} ${member}`)).toEqual(
      ["stop", "start"].flatMap((verb) => ["a", "b", "c"].map((name) => `${verb}-member ${name}`)),
    );
  });

  it.each([
    { reboots: false, fence: false },
    { reboots: true, fence: false },
    { reboots: false, fence: true },
    { reboots: true, fence: true },
  ])("ends the same after a kill at any boundary and an `up`: %j", async ({ reboots, fence }) => {
    const { boundaries } = await restore(await running(), { fence });
    for (const at of spreadPoints(`restore-${reboots}-${fence}`, boundaries, 4)) {
      const world = await running();
      const old = plannedClusterId(world.spec);
      const killed = await restore(world, { fence, atBoundary: (n, session) => void (n === at && session.kill()) });
      for (const machine of reboots ? world.machines : []) {
        machine.powerOff();
        machine.powerOn();
      }
      world.etcd.settle();
      await world.clock.sleep(10_000);
      expect((await attempt(world)).plan?.stages, `up at ${at}`).toEqual([]);
      const isChecked = killed.events.some((event) => "title" in event && event.title.includes("is ready for clients"));
      const mayBeOpen = (id: string): boolean => (id === old ? !isChecked : isChecked || !fence);
      expect(
        openMembers(world).filter((id) => !mayBeOpen(id)),
        `open at ${at}`,
      ).toEqual([]);
      expect(new Set(openMembers(world)).size, `clusters at ${at}`).toBeLessThan(2);
      await expectRestored(world, await restore(world));
      for (const { files, member } of world.machines) {
        const kept = files.names(join(member.paths.data, "..")).filter((name) => name.includes(".aside-"));
        const ids = kept.map(
          (name) => readIdentity(files, { data: join(member.paths.data, "..", name), wal: undefined })?.clusterId,
        );
        expect(ids, `kept at ${at}`).toEqual([old]);
      }
    }
  });

  it.each<[string, (world: CountingWorld) => unknown]>([
    ["one hash differs", (world) => (world.machine("b").corruption = "flipped")],
    ["the number of keys differs", (world) => (world.count = 1n)],
  ])("keeps clients behind the fence when %s, also when it is continued", async (_, spoil) => {
    const world = await running();
    spoil(world);
    expect(codes(await restore(world, { fence: true }))).toEqual(["E_RESTORE_CHECK"]);
    expect(codes(await restore(world))).toEqual(["E_RESTORE_CHECK"]);
    expect(codes(await attempt(world))).toEqual(["E_UNFINISHED"]);
    expect(openMembers(world)).toEqual([]);
  });

  it("is known from the journal to be open after a failure or a kill, and not after its end", async () => {
    const world = await running();
    const mayBeOpen = (): Promise<boolean> => mayHaveUnfinishedRepair(world.session());
    const answers = [await mayBeOpen()];
    world.count = 1n;
    for (const options of [killedIn("start the members"), {}]) {
      await restore(world, options);
      answers.push(await mayBeOpen());
    }
    world.count = 0n;
    await restore(world);
    expect([...answers, await mayBeOpen()]).toEqual([false, true, true, false]);
  });

  it("stays unfinished without the fence when a hash differs", async () => {
    const world = await running();
    world.machine("b").corruption = "flipped";
    expect(codes(await restore(world))).toEqual(["E_RESTORE_CHECK"]);
    expect(codes(await restore(world))).toEqual(["E_RESTORE_CHECK"]);
  });

  it("finishes behind the fence what an earlier release has begun, which cannot be undone", async () => {
    const world = await running();
    await restore(world, { fence: true, ...killedIn("check the new") });
    for (const { files, member } of world.machines) {
      const path = restoreRecordPath(member);
      const earlier = files.text(path)?.replace(/"format":1,|"(tried|fenced)":true,/g, "") ?? "";
      files.write(path, earlier, { mode: "0644", owner: "root", group: "root" });
      files.remove(keptPath(member));
    }
    expect(codes(await undo(world))).toEqual(["E_RESTORE_UNDO"]);
    const continued = await restore(world);
    expect(continued.plan?.stages[0]?.title).toBe("check the new cluster");
    await expectRestored(world, continued);
  });

  it("never asks to begin again once clients may have written", async () => {
    const world = await running();
    await restore(world, killedIn("check the new"));
    world.machine("c").powerOff();
    expect((await restore(world)).report?.outcome).toBe("degraded");
    world.machine("c").powerOn();
    await expectRestored(world, await restore(world));
  });

  it("begins again only on request, when another backup is named or its data is gone", async () => {
    const world = await running();
    await restore(world, killedIn("record on each host that the restored data"));
    expect(codes(await restore(world, { asked: "another" }))).toEqual(["E_UNFINISHED"]);
    world.machine("b").supervisor.stop();
    world.machine("b").loseData();
    expect(codes(await restore(world))).toEqual(["E_UNFINISHED"]);
    await expectRestored(world, await restore(world, { anew: true }));
  });

  it("opens the other members when a host is lost after the check, and that one when it returns", async () => {
    const world = await running();
    await restore(world, { fence: true, ...killedIn("write the units") });
    world.machine("c").powerOff();
    expect((await restore(world)).report?.outcome).toBe("degraded");
    expect(openMembers(world)).toHaveLength(2);
    world.machine("c").powerOn();
    await expectRestored(world, await restore(world));
  });

  it("does not replace a restore that another run has made since it was planned", async () => {
    const world = await running();
    expect(codes(await restore(world, { meanwhile: async () => void (await restore(world)) }))).toEqual(["E_CHANGED"]);
  });

  it("goes ahead although a member that crash-loops has failed again since it was planned", async () => {
    const world = await running();
    for (const { supervisor } of world.machines) supervisor.stop();
    const { supervisor } = world.machine("b");
    supervisor.start(supervisor.unit.name);
    const fail = (): void => {
      supervisor.stop();
      supervisor.sabotage = ["panic"];
      supervisor.start(supervisor.unit.name);
      supervisor.sabotage = undefined;
    };
    await expectRestored(world, await restore(world, { meanwhile: fail }));
  });

  it("moves another cluster's data aside only when the member is named", async () => {
    const world = await running();
    const { files, member, supervisor } = world.machine("b");
    supervisor.stop();
    writeIdentity(
      files,
      placeOf(member),
      { clusterId: "f00", memberId: "1", voters: [] },
      { owner: "etcd", group: "etcd" },
    );
    expect(codes(await restore(world))).toEqual(["E_DATA_FOREIGN"]);
    await expectRestored(world, await restore(world, { moveAside: ["b"] }));
  });

  it("is refused while a member serves whose host it does not know", async () => {
    const world = await running();
    await world.operator.ledger.recordKnownMembers([]);
    expect(codes(await restore(world, { spec: sampleSpec({ members: 1 }) }))).toEqual(["E_OLD_MEMBER", "E_OLD_MEMBER"]);
  });

  it("is not taken for done while the old cluster runs", async () => {
    const world = await running({ members: 1 });
    const { spec, version, observation } = await survey(world.spec, world.session());
    const expected = { spec, version, goal: "restored", restored: { clusterId: "f00", bumpedTo: "900000" } } as const;
    expect(restoreDeviations(expected, { observation, unexpectedMembers: [] }).map((one) => one.expected)).toEqual([
      "a process of cluster f00",
      "data of cluster f00",
      "a member marker of cluster f00",
      "revision 900000 or later",
    ]);
  });
});

describe("undoing a restore", () => {
  const killedAt = (at: number): AttemptOptions => ({ atBoundary: (n, session) => void (n === at && session.kill()) });
  const unitsOf = ({ machines }: FakeWorld) =>
    machines.map(({ files, member }) => [files.text(member.paths.unit), files.stat(member.paths.unit)?.mode]);

  async function expectAsBefore(world: FakeWorld, units: unknown, what: string): Promise<void> {
    expect(openMembers(world), what).toEqual(world.machines.map(() => plannedClusterId(world.spec)));
    expect(unitsOf(world), what).toEqual(units);
    expect((await attempt(world)).plan, what).toMatchObject({ stages: [], problems: [] });
  }

  it("brings back the old data and units after a kill at any boundary of the restore", async () => {
    const { boundaries } = await restore(await running({ wal: true }));
    for (const at of spreadPoints("restore-undo", boundaries, 8)) {
      const world = await running({ wal: true });
      const units = unitsOf(world);
      await restore(world, killedAt(at));
      const { error, report } = await undo(world);
      // Before the beginning there is nothing to undo, and after the end on one host it is too late.
      if (error?.code === "E_RESTORE_UNDO" && at > boundaries - 12) continue;
      expect(error?.code ?? report?.outcome, `at ${at}`).toMatch(/^(done|E_RESTORE_UNDO)$/);
      await expectAsBefore(world, units, `at ${at}`);
    }
  });

  it("ends the same after a kill at any of its own boundaries, and the restore cannot continue meanwhile", async () => {
    for (const at of spreadPoints("restore-undo-killed", 17, 4)) {
      const world = await running();
      const units = unitsOf(world);
      await restore(world, killedIn("check the new"));
      await undo(world, killedAt(at));
      const isPartly = world.machines.some(({ files, member }) =>
        /^(?!.*"done").*"undone"/.test(files.text(restoreRecordPath(member)) ?? ""),
      );
      if (isPartly) expect(codes(await restore(world)), `at ${at}`).toEqual(["E_UNFINISHED"]);
      await undo(world);
      await expectAsBefore(world, units, `at ${at}`);
    }
  });

  it("leads to the state before the first restore when that was given up for another, and allows a new one", async () => {
    const world = await running({ kind: "process" });
    const units = unitsOf(world);
    await restore(world, killedIn("check the new"));
    await restore(world, { anew: true, ...killedIn("check the new") });
    const { plan, report } = await undo(world);
    expect(plan?.problems).toMatchObject([
      { severity: "warn", message: expect.stringContaining("revision goes back") },
    ]);
    expect(report?.outcome).toBe("done");
    await expectAsBefore(world, units, "undone");
    await expectRestored(world, await restore(world));
  });

  it("is refused while a host cannot be reached, and for a restore onto new hosts", async () => {
    const world = await running();
    await restore(world, killedIn("check the new"));
    world.machine("c").powerOff();
    expect((await undo(world)).plan?.stages).toEqual([]);
    const empty = new CountingWorld(sampleSpec());
    await restore(empty, killedIn("check the new"));
    expect(codes(await undo(empty))).toEqual(["E_RESTORE_UNDO"]);
  });
});
