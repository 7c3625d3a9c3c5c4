/**
 * `quorate stop MEMBER` stops one member, and the hosts record that.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import { standingStop } from "../../src/engine/observe/stop-record.ts";
import { observe } from "../../src/engine/observe/observe.ts";
import { attempt, type Attempt, type AttemptOptions } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { adoptedNodes } from "../fake/kubeadm/kubeadm-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { die } from "./killed-at-action.ts";
import { restore, running as withBackup } from "../fake/restoring.ts";

async function running(): Promise<FakeWorld> {
  const world = new FakeWorld(sampleSpec());
  expect((await attempt(world)).report?.outcome).toBe("done");
  return world;
}

const stop = (world: FakeWorld, name: string, options: AttemptOptions = {}): Promise<Attempt> =>
  attempt(world, { goal: "member-stopped", only: [name], ...options });

const kindsOf = ({ plan }: Attempt): string[] => plan?.stages.map(({ steps }) => steps[0]?.kind ?? "") ?? [];
const found = ({ plan }: Attempt): string[] => plan?.problems.map(({ code, severity }) => `${severity} ${code}`) ?? [];
const runningIn = ({ machines }: FakeWorld): string[] =>
  machines.filter(({ supervisor }) => supervisor.process !== undefined).map(({ member }) => member.name);
const recordedOn = ({ machines }: FakeWorld): string[] =>
  machines
    .filter(({ files, member }) => files.text(`${member.paths.state}/stops.json`) !== undefined)
    .map(({ member }) => member.name);

async function stands(world: FakeWorld, name: string): Promise<boolean> {
  return standingStop(await observe(world.spec, world.session(), []), name) !== undefined;
}

describe("quorate stop MEMBER", () => {
  it("records the stop on every host, transfers leadership, and then stops the leader", async () => {
    const world = await running();
    const done = await stop(world, "a");
    expect([done.report?.outcome, kindsOf(done)]).toEqual(["done", ["note-stop", "move-leader", "stop-spare-member"]]);
    expect([runningIn(world), recordedOn(world)]).toEqual([
      ["b", "c"],
      ["a", "b", "c"],
    ]);
    expect(await stands(world, "a")).toBe(true);
  });

  it.each([{ readOnly: true }, { freeBytes: 0 }])("is refused while another voter's disk has %j", async (disk) => {
    const world = await running();
    Object.assign(world.machine("c"), disk);
    expect(found(await stop(world, "a"))).toEqual(["refuse E_NO_SPARE"]);
    expect((await stop(world, "c")).report?.outcome).toBe("done");
  });

  it("is ended by `up`, which starts the member and removes the records", async () => {
    const world = await running();
    await stop(world, "b");
    const done = await attempt(world);
    expect([done.report?.outcome, kindsOf(done)]).toEqual(["done", ["start-member", "forget-stops"]]);
    expect([runningIn(world), recordedOn(world)]).toEqual([["a", "b", "c"], []]);
  });

  it("refuses a second member, also when downtime is accepted", async () => {
    const world = await running();
    await stop(world, "b");
    const second = await stop(world, "c", { downtime: true });
    expect([found(second), runningIn(world)]).toEqual([["refuse E_NO_SPARE"], ["a", "c"]]);
    expect(await stands(world, "c")).toBe(false);
  });

  it("only records the stop of a member that is stopped already", async () => {
    const world = await running();
    await stop(world, "b");
    const again = await stop(world, "b");
    expect([again.report?.outcome, kindsOf(again), await stands(world, "b")]).toEqual(["done", ["note-stop"], true]);
  });

  it("advises a plain stop for a cluster of two", async () => {
    const world = new FakeWorld(sampleSpec({ members: 2 }));
    await attempt(world);
    const { plan } = await stop(world, "b");
    expect(plan?.problems).toMatchObject([{ code: "E_NO_SPARE", next: expect.stringContaining("`quorate stop`") }]);
    expect(recordedOn(world)).toEqual([]);
  });

  it("does not stop the member when another fails after the record", async () => {
    const world = await running();
    const { report } = await stop(world, "b", {
      onEvent: (event) => (event.type === "stage-done" ? world.machine("c").powerOff() : undefined),
    });
    expect([report?.failure?.code, runningIn(world), await stands(world, "b")]).toEqual([
      "E_NO_SPARE",
      ["a", "b"],
      false,
    ]);
  });

  it("stops a member whose host cannot be written, and the other hosts record that", async () => {
    const world = await running();
    world.machine("b").readOnly = true;
    const done = await stop(world, "b");
    expect([done.report?.outcome, found(done)]).toEqual(["done", ["warn E_READ_ONLY"]]);
    expect([runningIn(world), recordedOn(world), await stands(world, "b")]).toEqual([["a", "c"], ["a", "c"], true]);
  });

  it("stands while the host is off, also after an `up`, and ends with the boot", async () => {
    const world = await running();
    await stop(world, "b");
    world.machine("b").powerOff();
    await attempt(world);
    expect(await stands(world, "b")).toBe(true);
    world.machine("b").powerOn();
    world.machine("b").supervisor.stop();
    expect([recordedOn(world), await stands(world, "b")]).toEqual([["a", "b", "c"], false]);
  });

  it("ends when the member was started by hand, also if it is down again", async () => {
    const world = await running();
    await stop(world, "b");
    const { supervisor, member } = world.machine("b");
    supervisor.start(member.unit);
    supervisor.stop();
    expect(await stands(world, "b")).toBe(false);
  });

  it("is not kept alive by a copy that `up` could not remove", async () => {
    const world = await running();
    await stop(world, "b");
    world.machine("c").readOnly = true;
    expect((await attempt(world)).report?.outcome).toBe("done");
    world.machine("b").powerOff();
    expect([recordedOn(world), await stands(world, "b")]).toEqual([["c"], false]);
  });

  it("leaves no record after a restore", async () => {
    const world = await withBackup();
    await stop(world, "b");
    expect((await restore(world)).report?.outcome).toBe("done");
    expect(recordedOn(world)).toEqual([]);
  });

  it("is refused for a member of kubeadm", async () => {
    const { plan } = await attempt(await adoptedNodes(), { goal: "member-stopped", only: ["b"] });
    expect([plan?.stages, plan?.problems.map(({ code }) => code)]).toEqual([[], ["E_KUBEADM"]]);
  });

  it("is completed by the next run after quorate was killed, and protects no member that still runs", async () => {
    for (let at = 1; ; at += 1) {
      const world = await running();
      const first = await stop(world, "a", { atBoundary: (n, session) => (n === at ? die(session) : undefined) });
      if (!first.killed) break;
      expect(await stands(world, "a"), `killed at boundary ${at}`).toBe(!runningIn(world).includes("a"));
      expect((await stop(world, "a")).report?.outcome, `killed at boundary ${at}`).toBe("done");
      expect([runningIn(world), await stands(world, "a")]).toEqual([["b", "c"], true]);
    }
  });
});
