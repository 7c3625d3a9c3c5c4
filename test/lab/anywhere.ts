/** What is particular to repairs in containers and pods alike. `places-tutorial` has the faults that are not. */
import { describe, expect } from "vitest";
import { testOn, type ClusterTest } from "../harness/fixture.ts";
import { setAsideOf } from "../harness/judge.ts";
import { said } from "../support/ended.ts";
import { bySeed, explores } from "../support/matrix.ts";
import type { Place } from "../harness/drivers/containers.ts";

export interface Variant {
  readonly title: string;
  readonly three: () => Promise<Place>;
  readonly one: () => Promise<Place>;
}

/** @param fixed the title of the variant that the fixed sets run */
export function repairsIn(fixed: string, variants: readonly Variant[]): void {
  for (const variant of variants.filter(({ title }) => explores || title === fixed)) {
    describe(`three members, ${variant.title}`, () => {
      ofThree(testOn(variant.three));
    });
    describe(`one member, ${variant.title}`, () => {
      ofOne(testOn(variant.one));
    });
  }
}

function ofThree(test: ClusterTest<Place>): void {
  test("the verbs that read work, and start no helper", async ({ cluster, place }) => {
    expect((await cluster.must("status")).stdout).toContain("3 of 3 voters serve");
    await cluster.must("health");
    expect((await cluster.must("du")).stdout).toContain("/first");
    expect([0, 3]).toContain((await cluster.run("advise")).code);
    await cluster.must("defrag", "--yes");
    expect(await cluster.findings()).toEqual([]);
    expect(await place.objects()).toEqual(cluster.objects);
  });

  test("a removed member joins again, also when the first run is killed", async ({ cluster, place }) => {
    await place.removeMember("etcd-1");
    const killed = await place.killedAt(bySeed([2, 4, 6]), ["recover", "--yes", ...place.operatorWords]);
    expect(killed.code, said(killed)).not.toBe(0);
    await cluster.expectWhole(await cluster.fix());
    expect(await cluster.findings()).toEqual([]);
  });

  test("two lost members need the cluster's name, and get every key of the survivor", async ({ cluster, place }) => {
    await place.loseQuorum();
    expect(said(await cluster.fix())).toContain("--name");
    const advice = said(await cluster.run("recover", "--yes")).replaceAll(/\s+/g, " ");
    expect(advice).toContain(`--name ${place.clusterName}`);
    // A command without these flags would look for an etcd on this machine.
    expect(advice).not.toMatch(/`quorate (?![^`]*--(kube|container) )/);
    expect((await place.etcdctl("etcd-0", ["--command-timeout=2s", "put", "/no", "quorum"])).code).not.toBe(0);
    const ended = await cluster.fix("--name", place.clusterName);
    await place.etcdctl("etcd-0", ["del", "/no"]);
    await cluster.expectWhole(ended);
  });

  test("a restore brings back the backup, and the owner's next rollout keeps it", async ({ cluster, place }) => {
    await cluster.must("backup", "--vault", "v");
    await place.putKeys(3, "later");
    await cluster.expectRepaired(await cluster.run("restore", "--vault", "v", "--yes"));
    await place.reapply();
    expect(await place.keysOfAll()).toEqual([cluster.keys, cluster.keys, cluster.keys]);
  });

  test("a changed address ends with the step that corrects the list", async ({ cluster, place }) => {
    await place.changeAddress("etcd-2");
    // Peers that fail to connect for some seconds are no fault yet.
    await expect.poll(() => cluster.findings(), { timeout: 120_000 }).toContain("listed-url-differs");
    const ended = await cluster.fix();
    const { id, peerUrl } = (await place.memberList()).find(({ name }) => name === "etcd-2")!;
    const own = peerUrl.replace("former-", "");
    await place.insist("etcd-0", ["member", "update", id, `--peer-urls=${own}`]);
    expect(ended.stdout.replaceAll(/\s+/g, " "), said(ended)).toContain(`member update ${id} --peer-urls ${own}`);
    await cluster.expectWhole(ended);
  });

  outOfMemory(test);
}

function ofOne(test: ClusterTest<Place>): void {
  test("a damaged database is made anew from the member's own log, also when the first run is killed", async ({
    cluster,
    place,
  }) => {
    await place.damageDatabase("etcd-0");
    const named = ["--name", place.clusterName];
    const killed = await place.killedAt(bySeed([6, 8, 10]), ["recover", "--yes", ...named, ...place.operatorWords]);
    expect(killed.code, said(killed)).not.toBe(0);
    await cluster.expectWhole(await cluster.fix(...named));
    expect(setAsideOf(place, "etcd-0")).not.toEqual([]);
  });

  test("NOSPACE is over", async ({ cluster, place }) => {
    await place.fillQuota();
    await cluster.expectWhole(await cluster.fix());
  });

  test("an emptied volume gets the backup", async ({ cluster, place }) => {
    await cluster.must("backup", "--vault", "v");
    await place.emptyVolume("etcd-0");
    await cluster.expectRepaired(await cluster.run("restore", "--vault", "v", "--yes"));
  });

  outOfMemory(test);
}

function outOfMemory(test: ClusterTest<Place>): void {
  test("an OOM loop is left to a person, with the limit to raise", async ({ cluster, place }) => {
    const member = await place.starveMemory();
    const before = setAsideOf(place, member);
    const ended = await cluster.fix();
    expect(ended.code, said(ended)).toBe(3);
    expect(ended.stdout, said(ended)).toMatch(/OOM-killed|out of memory|lack of memory/);
    expect(ended.stdout, said(ended)).toMatch(/16 ?[mM]/);
    expect(setAsideOf(place, member)).toEqual(before);
  });
}
