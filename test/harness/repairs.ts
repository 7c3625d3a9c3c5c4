/** The repairs that are the same in every place. Plain units get all of them, and each other place a few. */
import { join } from "node:path";
import { expect } from "vitest";
import { consenting, withYes } from "./advice/consent.ts";
import { fixWords, type Cluster } from "./cluster.ts";
import type { Units } from "./drivers/units.ts";
import { untilServing, insist, makeLeader, putKeys } from "./etcdctl.ts";
import type { Fault } from "./faults.ts";
import type { ClusterTest } from "./fixture.ts";
import { harm } from "./harms.ts";
import { judgeWhole, setAsideOf } from "./judge.ts";
import type { Driver, WithEtcdctl, WithSettings } from "./place.ts";
import type { Ended } from "../support/ended.ts";

export type Repair = "doctor --fix" | "recover";

/** Runs the repair with consent, and gives the cluster's name if quorate asks for it. */
export function repair(cluster: Cluster, how: Repair): Promise<Ended> {
  const words = how === "recover" ? ["recover"] : fixWords;
  return consenting((args) => cluster.run(...args), withYes(words));
}

/** Makes the first member the leader, and waits until every member has a new write. */
export async function beforeFault(cluster: Cluster): Promise<void> {
  await makeLeader(cluster.place, cluster.member(0));
  await cluster.write();
  // A member that is stopped before it has the keys would lose nothing.
  expect(await judgeWhole(cluster.place, { keys: [cluster.keys] })).toBeUndefined();
}

/**
 * Stages the fault, and expects that doctor names it, and that the repair ends it.
 * @param hits the members by their index. The first member leads.
 */
export async function expectRepair<Place extends Driver>(
  cluster: Cluster<Place>,
  fault: Fault<Place>,
  hits: readonly number[],
  how: Repair = "doctor --fix",
): Promise<void> {
  await beforeFault(cluster);
  await fault.stage(
    cluster.place,
    hits.map((index) => cluster.member(index)),
  );
  const causes = fault.causes.map((id) => expect.arrayContaining([id]));
  expect.soft(await cluster.findings("--sample", "0.5"), "doctor's findings").toBeOneOf(causes);
  await cluster.expectRepaired(await repair(cluster, how));
}

/** Over SSH, a snapshot that etcdctl has saved replaces what was deleted and written since. */
export async function expectSnapshotRestored(cluster: Cluster<Units>): Promise<void> {
  const { place } = cluster;
  const snapshot = join(place.operatorHome, "snapshot.db");
  await insist(place, cluster.member(0), ["snapshot", "save", snapshot]);
  await insist(place, cluster.member(0), ["del", "/first/", "--prefix"]);
  await putKeys(place, cluster.member(0), "later", 3);
  await cluster.expectRepaired(await cluster.run("restore", "--snapshot", snapshot, "--yes"));
}

/** Declares the short way through three members: they are healthy, one is rebuilt, and a backup is restored. */
export function journey<Place extends Driver>(test: ClusterTest<Place>): void {
  test("the cluster that its owner has formed is healthy", async ({ cluster }) => {
    await cluster.expectWhole(await cluster.must("health"));
  });

  test("`doctor --fix` repairs a damaged database, and keeps the old data", async ({ cluster, place }) => {
    await harm(place, "meta pages overwritten", [cluster.member(2)]);
    await cluster.expectRepaired(await cluster.fix());
    expect(setAsideOf(place, cluster.member(2))).not.toEqual([]);
  });

  test("a restore brings back what the backup has, and nothing later", async ({ cluster, place }) => {
    await cluster.must("backup", "--vault", "v");
    await putKeys(place, cluster.member(0), "later", 3);
    await cluster.expectRepaired(await cluster.run("restore", "--vault", "v", "--yes"));
  });
}

/**
 * The owner raises `max-txn-ops`, and every member then takes a transaction that it refused.
 * @param to above the present limit
 */
export async function expectEditTakesEffect(place: WithEtcdctl & WithSettings, to: number): Promise<void> {
  const transaction = `\n${"get /none\n".repeat(to)}\n\n`;
  const answers = (): Promise<string[]> =>
    Promise.all(
      place.members.map(async (member) => {
        const { code, stderr } = await place.etcdctl(member, ["txn"], transaction);
        return code === 0 ? "taken" : stderr;
      }),
    );
  const refused = place.members.map(() => expect.stringContaining("too many operations"));
  expect(await answers(), "a long transaction before the edit").toEqual(refused);
  await place.editAndRestart("max-txn-ops", String(to));
  await untilServing(place);
  expect(await answers(), "a long transaction after the edit").toEqual(place.members.map(() => "taken"));
}
