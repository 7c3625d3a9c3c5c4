/** Which members are corrupt according to the hashes, and whether the others can be used to rebuild them. */
import { describe, expect, it } from "vitest";
import type { Cluster } from "../../src/adapters/etcd/cluster.ts";
import { surveyDatabase } from "../../src/jobs/run/survey/survey-database.ts";
import type { Upkeep } from "../../src/engine/plan/upkeep.ts";
import type { Survey } from "../../src/jobs/run/survey/survey.ts";
import type { World } from "../../src/world/world.ts";

/** Surveys members with these hashes. @param leader index of the leader */
async function suspicion(hashes: readonly number[], rebuild: string, leader = 0): Promise<Upkeep> {
  const status = (index: number): object => ({
    ...{ memberId: String(index), leaderId: String(leader), isLearner: false, revision: 9n, version: "3.5.30" },
  });
  const names = hashes.map((_, index) => `m${index}`);
  const cluster = {
    member: (url: string) => {
      const index = Number(url.slice(1));
      return {
        status: async () => status(index),
        hashKv: async () => ({ hash: hashes[index] ?? 0, compactRevision: 1n }),
      };
    },
  } as unknown as Cluster;
  const surveyed = {
    spec: { members: names.map((name) => ({ name, client: { url: name } })) },
    observation: {
      etcd: Object.fromEntries(names.map((name, index) => [name, { state: "serving", status: status(index) }])),
    },
  } as unknown as Survey;
  const world = { cluster, clock: { sleep: async () => undefined } } as unknown as World;
  const { upkeep } = await surveyDatabase(surveyed, world, { rebuild });
  if (upkeep === undefined) throw new Error("the survey has no upkeep");
  return upkeep;
}

describe("of five members", () => {
  it("one that differs is corrupt, and all others are cleared", async () => {
    const found = await suspicion([1, 1, 1, 1, 2], "m4");
    expect(found).toMatchObject({ condemned: ["m4"], cleared: ["m0", "m1", "m2", "m3"], doubt: "" });
  });

  it("two that differ can be rebuilt one after the other, because three agree", async () => {
    const found = await suspicion([1, 1, 1, 2, 3], "m4");
    expect(found).toMatchObject({ condemned: ["m3", "m4"], cleared: ["m0", "m1", "m2"], doubt: "" });
  });

  it("a differing leader must be rebuilt first, because a new member copies its data from the leader", async () => {
    expect((await suspicion([1, 1, 1, 2, 3], "m4", 3)).doubt).toContain("the leader m3, whose data it would copy");
    expect((await suspicion([1, 1, 1, 2, 3], "m3", 3)).doubt).toBe("");
  });

  it("none is identified as corrupt when no three agree", async () => {
    const found = await suspicion([1, 1, 2, 2, 3], "m4");
    expect(found).toMatchObject({ condemned: [], cleared: [] });
    expect(found.doubt).toContain("it is unknown which is right");
  });
});
