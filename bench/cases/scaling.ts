/** How the cost of observing and planning grows with the number of members and clusters, on a fake world. */
import { plan, survey } from "../../src/index.ts";
import { FakeWorld } from "../../test/fake/fake-world.ts";
import { sampleSpec } from "../../test/fake/sample-spec.ts";
import type { Case } from "../cases.ts";
import { median, takeTurns, timed, type Figure } from "../measure.ts";

const worldOf = (members: number, name = "tutorial"): FakeWorld => new FakeWorld(sampleSpec({ members, name }));

async function observe(world: FakeWorld): Promise<void> {
  const session = world.session();
  await survey(world.spec, session);
  await session.close();
}

/** Milliseconds of `act` on a cluster of this size, divided by the number of members. */
async function timePerMember(members: number, act: (world: FakeWorld) => unknown, rounds: number): Promise<number> {
  const world = worldOf(members);
  const whole = await timed(async () => {
    for (let round = 0; round < rounds; round += 1) await act(world);
  });
  return whole / rounds / members;
}

/** Number of clusters in every sample, and how often each is observed. */
const fleet = 100;
const observations = 2;

/**
 * Milliseconds per cluster to observe and plan `together` clusters at once. The first plan of a cluster takes about
 * twice as long as later ones, because it computes the files and their digests. So every sample has the same number of
 * first and later plans.
 */
async function timePerCluster(together: number): Promise<number> {
  let whole = 0;
  for (let from = 0; from < fleet; from += together) {
    const worlds = Array.from({ length: together }, (_, index) => worldOf(3, `cluster-${from + index}`));
    const all = (): Promise<unknown> =>
      Promise.all(
        worlds.map(async (world) => {
          const session = world.session();
          plan(await survey(world.spec, session));
          await session.close();
        }),
      );
    whole += await timed(async () => {
      for (let round = 0; round < observations; round += 1) await all();
    });
  }
  return whole / fleet / observations;
}

/** KiB of heap that a survey and its plan use, per cluster of three members. */
async function memoryOf(clusters: number): Promise<number> {
  const kept: unknown[] = [];
  const worlds = Array.from({ length: clusters }, (_, index) => worldOf(3, `cluster-${index}`));
  const before = heapAfterCollection();
  for (const world of worlds) {
    const session = world.session();
    const surveyed = await survey(world.spec, session);
    kept.push(surveyed, plan(surveyed));
  }
  const used = heapAfterCollection() - before;
  if (kept.length !== 2 * clusters) throw new Error("a survey or plan is missing");
  return Math.round(used / 1024 / clusters);
}

function heapAfterCollection(): number {
  if (globalThis.gc === undefined) throw new Error("run the benches with node --expose-gc");
  globalThis.gc();
  return process.memoryUsage().heapUsed;
}

export const scaling: Case = {
  name: "scaling",
  title: "observing and planning with more members and more clusters",
  needsLab: false,
  runs: 15,
  async measure(runs) {
    const surveys = new Map(
      await Promise.all([1, 3, 7].map(async (members) => [members, await surveyOf(members)] as const)),
    );
    const planning = (members: number): Promise<number> => {
      const surveyed = surveys.get(members);
      if (surveyed === undefined) throw new Error(`there is no survey of ${members} members`);
      return timePerMember(members, () => plan(surveyed), 40);
    };
    const observing = (members: number): Promise<number> => timePerMember(members, observe, 200);
    for (let warmUp = 0; warmUp < 10; warmUp += 1)
      for (const members of [1, 3, 7]) await Promise.all([planning(members), observing(members)]);
    const compare = async (
      name: string,
      what: string,
      large: () => Promise<number>,
      small: () => Promise<number>,
    ): Promise<Figure> => ({
      ...{ name, kind: "ratio", limit: 1.2, what },
      ...(await takeTurns(runs, large, small)),
    });
    return [
      await compare(
        "plan-1-3",
        "time per member to plan a cluster of 3 ÷ a cluster of 1",
        () => planning(3),
        () => planning(1),
      ),
      await compare(
        "plan-3-7",
        "time per member to plan a cluster of 7 ÷ a cluster of 3",
        () => planning(7),
        () => planning(3),
      ),
      await compare(
        "look-1-3",
        "time per member to observe a cluster of 3 ÷ a cluster of 1",
        () => observing(3),
        () => observing(1),
      ),
      await compare(
        "look-3-7",
        "time per member to observe a cluster of 7 ÷ a cluster of 3",
        () => observing(7),
        () => observing(3),
      ),
      await compare(
        "fleet-1-10",
        "time per cluster to observe and plan 10 clusters ÷ 1 cluster",
        () => timePerCluster(10),
        () => timePerCluster(1),
      ),
      await compare(
        "fleet-10-100",
        `time per cluster to observe and plan 100 clusters ÷ 10 clusters; a survey and its plan use ${median([await memoryOf(100), await memoryOf(100), await memoryOf(100)])} KiB per cluster`,
        () => timePerCluster(100),
        () => timePerCluster(10),
      ),
    ];
  },
};

async function surveyOf(members: number): Promise<Awaited<ReturnType<typeof survey>>> {
  const world = worldOf(members);
  const session = world.session();
  return await survey(world.spec, session);
}
