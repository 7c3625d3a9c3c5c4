import { expect, it } from "vitest";
import { takeLock } from "../../src/engine/apply/lock.ts";
import type { LockHolder } from "../../src/adapters/host/host.ts";
import { FakeHost } from "../fake/fake-host.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const holder = (run: string): LockHolder => ({
  ...{ operator: "ann", machine: "laptop", pid: 1, command: "quorate up", since: "2026-12-01T00:00:00.000Z" },
  run,
});

/** Two entries for one machine, such as a member and its previous place after its folders were changed in the file. */
function twoEntries(world: FakeWorld): FakeHost[] {
  const { clock } = world;
  const open = (name: string): FakeHost =>
    new FakeHost({ name, machine: world.machine("a"), clock, ready: () => false, alive: () => undefined });
  return [open("a"), open("a before")];
}

it("a run takes the lock of a host once, even if the host has several members", async () => {
  const world = new FakeWorld(sampleSpec());
  const lock = await takeLock(twoEntries(world), holder("one"));
  await expect(takeLock(twoEntries(world), holder("other"))).rejects.toMatchObject({ code: "E_LOCKED" });
  await lock.release();
  expect(world.machine("a").lock).toBeUndefined();
  await (await takeLock(twoEntries(world), holder("other"))).release();
});

it("a run that steals the lock does not end its own connection to the same host", async () => {
  const world = new FakeWorld(sampleSpec());
  const [other, ...mine] = [...twoEntries(world).slice(0, 1), ...twoEntries(world)];
  await other?.lock(holder("other"));
  await takeLock(mine, holder("one"), { steal: true });
  for (const host of mine)
    await host.act([{ do: "make-directory", path: "/srv/x", mode: "0755", owner: "root", group: "root" }]);
  await expect(other?.act([{ do: "remove", path: "/srv/x" }])).rejects.toMatchObject({ code: "E_LOCK_LOST" });
});

it("a lock on any host refuses the run, which releases the others", async () => {
  const world = new FakeWorld(sampleSpec());
  await world.session().host("c").lock(holder("other"));
  const session = world.session();
  const hosts = ["a", "b", "c"].map((name) => session.host(name));
  await expect(takeLock(hosts, holder("one"))).rejects.toMatchObject({ code: "E_LOCKED" });
  expect(world.machines.map(({ lock }) => lock !== undefined)).toEqual([false, false, true]);
});
