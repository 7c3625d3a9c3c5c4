/** `quorate destroy` when the hosts have no data of the cluster: only the records are deleted, and under the lock. */
import { expect, it } from "vitest";
import { destroyCluster } from "../../src/cli/verbs/destroy.ts";
import { worldContext } from "../../src/jobs/connect/world-context.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { fakeTerminal } from "./fake-terminal.ts";

/** Records of a cluster that has nothing on its hosts. */
async function recordsOnly(): Promise<FakeWorld> {
  const world = new FakeWorld(sampleSpec());
  await world.operator.ledger.recordFormed({ clusterId: "1", at: "2026-01-01T00:00:00.000Z" });
  return world;
}

/** Destroys the cluster; `meanwhile` runs before the operator types its name. */
async function runDestroy(
  world: FakeWorld,
  meanwhile: () => Promise<unknown> = async () => undefined,
): Promise<number> {
  const terminal = fakeTerminal({ interactive: true });
  const session = world.session();
  const { put } = terminal.session;
  const asking = {
    ...terminal.session,
    put: (text: string) => {
      put(text);
      void meanwhile().then(() => terminal.type(world.spec.name));
    },
  };
  try {
    return await destroyCluster(asking, worldContext(world.spec, session, { command: "quorate destroy" }), {});
  } finally {
    await session.close();
  }
}

it("deletes the records, the lock and its folder", async () => {
  const world = await recordsOnly();
  expect(await runDestroy(world)).toBe(0);
  expect(await world.operator.ledger.formed()).toBeUndefined();
  for (const { files, lock, member } of world.machines)
    expect([lock, files.isFolder(member.paths.state)]).toEqual([undefined, false]);
});

it("keeps the records of a cluster that was created before the operator typed the name", async () => {
  const world = new FakeWorld(sampleSpec());
  const up = async (): Promise<void> => expect((await attempt(world)).report?.outcome).toBe("done");
  await expect(runDestroy(world, up)).rejects.toMatchObject({ code: "E_CHANGED" });
  expect(await world.operator.ledger.formed()).toBeDefined();
});

it("keeps the records while another run holds the lock", async () => {
  const world = await recordsOnly();
  const other = world.session();
  const holder = { operator: "eve", machine: "laptop", pid: 7, command: "quorate up", since: "", run: "other" };
  await expect(runDestroy(world, () => other.host("a").lock(holder))).rejects.toMatchObject({ code: "E_LOCKED" });
  expect(await world.operator.ledger.formed()).toBeDefined();
});
