/** `quorate stop MEMBER` stops one member, and the hosts record that. */
import { describe, expect, it } from "vitest";
import { standingStop } from "../../src/engine/observe/stop-record.js";
import { observe } from "../../src/engine/observe/observe.js";
import { attempt, type Attempt, type AttemptOptions } from "../fake/attempt.js";
import { FakeWorld } from "../fake/fake-world.js";
import { sampleSpec } from "../fake/sample-spec.js";
import { die } from "./killed-at-action.js";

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
