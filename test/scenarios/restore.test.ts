/** Restores on the fake world, with a fault at every step boundary. */
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { fenceAddress } from "../../src/cluster-file/fence.js";
import { restoreDeviations } from "../../src/conformance/restored.js";
import { plannedClusterId } from "../../src/observe/facts-of.js";
import { survey } from "../../src/use-cases/survey.js";
import { attempt, type Attempt } from "../fake/attempt.js";
import { placeOf, readIdentity, writeIdentity } from "../fake/fake-identity.js";
import type { FakeWorld } from "../fake/fake-world.js";
import { CountingWorld, killedIn, restore, running } from "../fake/restoring.js";
import { sampleSpec, type SampleSpecOptions } from "../fake/sample-spec.js";
import { sampledPoints } from "../support/sample.js";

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

  it.each([false, true])(
    "ends the same after a kill at any boundary and an `up`; with a reboot: %s",
    async (reboots) => {
      const { boundaries } = await restore(await running());
      for (const at of sampledPoints(`restore-${reboots}`, boundaries, 8)) {
        const world = await running();
        const old = plannedClusterId(world.spec);
        const killed = await restore(world, { atBoundary: (n, session) => void (n === at && session.kill()) });
        for (const machine of reboots ? world.machines : []) {
          machine.powerOff();
          machine.powerOn();
        }
        world.etcd.settle();
        await world.clock.sleep(10_000);
        expect((await attempt(world)).plan?.stages, `up at ${at}`).toEqual([]);
        const isChecked = killed.events.some((event) => "title" in event && event.title.includes("clients may return"));
        expect(
          openMembers(world).filter((id) => (id === old) === isChecked),
          `open at ${at}`,
        ).toEqual([]);
        await expectRestored(world, await restore(world));
        for (const { files, member } of world.machines) {
          const kept = files.names(join(member.paths.data, "..")).filter((name) => name.includes(".aside-"));
          const ids = kept.map(
            (name) => readIdentity(files, { data: join(member.paths.data, "..", name), wal: undefined })?.clusterId,
          );
          expect(ids, `kept at ${at}`).toEqual([old]);
        }
      }
    },
  );

  it.each<[string, (world: CountingWorld) => unknown]>([
    ["one hash differs", (world) => (world.machine("b").corruption = "flipped")],
    ["the number of keys differs", (world) => (world.count = 1n)],
  ])("keeps clients out when %s", async (_, spoil) => {
    const world = await running();
    spoil(world);
    expect(codes(await restore(world))).toEqual(["E_RESTORE_CHECK"]);
    expect(codes(await attempt(world))).toEqual(["E_UNFINISHED"]);
    expect(openMembers(world)).toEqual([]);
  });

  it("begins again only on request, when another backup is named or its data is gone", async () => {
    const world = await running();
    await restore(world, killedIn("check the new"));
    expect(codes(await restore(world, { asked: "another" }))).toEqual(["E_UNFINISHED"]);
    world.machine("b").supervisor.stop();
    world.machine("b").loseData();
    expect(codes(await restore(world))).toEqual(["E_UNFINISHED"]);
    await expectRestored(world, await restore(world, { anew: true }));
  });

  it("opens the other members when a host is lost after the check, and that one when it returns", async () => {
    const world = await running();
    await restore(world, killedIn("write the units"));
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
