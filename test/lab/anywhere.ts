/** The faults that `doctor --fix` meets in containers and pods alike. etcdctl judges. The tests build on each other. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { bySeed, explores } from "../support/matrix.ts";
import type { Ended } from "./execute.ts";
import type { Place, PlaceOptions } from "./place.ts";

export const password = "correct-horse-7";
const quotaBytes = 4 << 20;

export interface Variant {
  readonly title: string;
  readonly three: () => Promise<Place>;
  readonly one: () => Promise<Place>;
}

export const plain = { quotaBytes } satisfies PlaceOptions;
export const secured = { quotaBytes, tls: true, password, subdirectory: true } satisfies PlaceOptions;

export const said = ({ stdout, stderr }: Ended) => `${stdout}\n${stderr}`;

/** One cluster, the keys that it has acknowledged, and the containers and volumes that it began with. */
export class Scene {
  place!: Place;
  keys: Record<string, string> = {};
  objects: readonly string[] = [];
  readonly name: (place: Place) => string;

  /** @param name what `--name` must repeat */
  constructor(create: () => Promise<Place>, name: (place: Place) => string) {
    this.name = name;
    beforeAll(async () => {
      this.place = await create();
      this.objects = await this.place.objects();
      await this.write("first");
    });
    afterAll(() => this.place?.remove());
  }

  async write(prefix: string) {
    this.keys = { ...this.keys, ...(await this.place.putKeys(5, prefix)) };
  }

  async run(verb: string, ...args: string[]) {
    const ended = await this.place.quorate([verb, ...this.place.words, ...args]);
    expect(said(ended)).not.toContain(password);
    return ended;
  }

  async must(verb: string, ...args: string[]) {
    const ended = await this.run(verb, ...args);
    expect(ended.code, said(ended)).toBe(0);
    return ended;
  }

  killed(boundary: number, verb: string, ...args: string[]) {
    return this.place.killedAt(boundary, [verb, ...this.place.operatorWords, ...args]);
  }

  async faults() {
    const { diagnosis } = JSON.parse((await this.run("doctor", "--json")).stdout);
    const findings: { id: string }[] = diagnosis.findings;
    return findings.map(({ id }) => id);
  }

  fix(...args: string[]) {
    return this.run("doctor", "--sample", "0.5", "--fix", "--yes", ...args);
  }

  fixWithLoss(...args: string[]) {
    return this.fix("--name", this.name(this.place), ...args);
  }

  /** Every member is a voter and has every key, a write is taken, and no helper is left. */
  async expectWhole(after: Ended) {
    const { place } = this;
    for (const member of place.members)
      expect((await place.etcdctl(member, ["get", "/"])).code, `${member}\n${said(after)}`).toBe(0);
    expect(await place.keysOfAll(), said(after)).toEqual(place.members.map(() => this.keys));
    const voters = (await place.memberList()).filter(({ isLearner }) => !isLearner).map(({ name }) => name);
    expect(voters, said(after)).toEqual(place.members);
    expect(await place.objects()).toEqual(this.objects);
    await this.write(`after-${Object.keys(this.keys).length}`);
  }

  async setAsideOn(member: string) {
    return (await this.place.host.must(`find ${this.place.volumeOf(member)} -name '*.aside-*' -prune`)).trim();
  }
}

/** @param fixed the title of the variant that the fixed sets run */
export function repairsIn(fixed: string, variants: readonly Variant[], name: (place: Place) => string) {
  for (const variant of variants.filter(({ title }) => explores || title === fixed)) {
    describe(`three members, ${variant.title}`, () => {
      ofThree(new Scene(variant.three, name));
    });
    describe(`one member, ${variant.title}`, () => {
      ofOne(new Scene(variant.one, name));
    });
  }
}

function ofThree(scene: Scene) {
  test("the verbs that read work, and start no helper", async () => {
    expect((await scene.must("status")).stdout).toContain("3 of 3 voters serve");
    await scene.must("health");
    expect((await scene.must("du")).stdout).toContain("/first");
    expect([0, 3]).toContain((await scene.run("advise")).code);
    await scene.must("defrag", "--yes");
    expect(await scene.faults()).toEqual([]);
    expect(await scene.place.objects()).toEqual(scene.objects);
  });

  test("an emptied volume is filled from the others", async () => {
    await scene.place.emptyVolume("etcd-1");
    await scene.expectWhole(await scene.fix());
  });

  test("a damaged database is set aside", async () => {
    await scene.place.damageDatabase("etcd-2");
    await scene.expectWhole(await scene.fix());
    expect(await scene.setAsideOn("etcd-2")).not.toBe("");
  });

  test("a removed member joins again, also when the first run is killed", async () => {
    await scene.place.removeMember("etcd-1");
    const boundary = bySeed([2, 4, 6]);
    const killed = await scene.killed(boundary, "recover", "--yes");
    expect(killed.code, said(killed)).not.toBe(0);
    await scene.expectWhole(await scene.fix());
    expect(await scene.faults()).toEqual([]);
  });

  test("two lost members need the cluster's name, and get every key of the survivor", async () => {
    await scene.place.loseQuorum();
    const refused = await scene.fix();
    expect(said(refused)).toContain("--name");
    const unnamed = await scene.run("recover", "--yes");
    const advice = said(unnamed).replaceAll(/\s+/g, " ");
    expect(advice).toContain(`--name ${scene.name(scene.place)}`);
    // A command without these flags would look for an etcd on this machine.
    expect(advice).not.toMatch(/`quorate (?![^`]*--(kube|container) )/);
    expect((await scene.place.etcdctl("etcd-0", ["--command-timeout=2s", "put", "/no", "quorum"])).code).not.toBe(0);
    const ended = await scene.fixWithLoss();
    await scene.place.etcdctl("etcd-0", ["del", "/no"]);
    await scene.expectWhole(ended);
  });

  fullDatabase(scene);

  test("a restore brings back the backup, and the owner's next rollout keeps it", async () => {
    await scene.must("backup", "--vault", "v");
    await scene.place.putKeys(3, "later");
    await scene.expectWhole(await scene.must("restore", "--vault", "v", "--yes"));
    await scene.place.reapply();
    expect(await scene.place.keysOfAll()).toEqual([scene.keys, scene.keys, scene.keys]);
  });

  test("a changed address ends with the step that corrects the list", async () => {
    await scene.place.changeAddress("etcd-2");
    // Peers that fail to connect for some seconds are no fault yet.
    await expect.poll(() => scene.faults(), { timeout: 120_000 }).toContain("listed-url-differs");
    const ended = await scene.fix();
    const { id, peerUrl } = (await scene.place.memberList()).find(({ name }) => name === "etcd-2")!;
    const own = peerUrl.replace("former-", "");
    await scene.place.insist("etcd-0", ["member", "update", id, `--peer-urls=${own}`]);
    expect(ended.stdout.replaceAll(/\s+/g, " "), said(ended)).toContain(`member update ${id} --peer-urls ${own}`);
    await scene.expectWhole(ended);
  });

  outOfMemory(scene);
}

function ofOne(scene: Scene) {
  test("a damaged database is made anew from the member's own log, also when the first run is killed", async () => {
    await scene.place.damageDatabase("etcd-0");
    const boundary = bySeed([6, 8, 10]);
    const killed = await scene.killed(boundary, "recover", "--yes", "--name", scene.name(scene.place));
    expect(killed.code, said(killed)).not.toBe(0);
    await scene.expectWhole(await scene.fixWithLoss());
    expect(await scene.setAsideOn("etcd-0")).not.toBe("");
  });

  fullDatabase(scene);

  test("an emptied volume gets the backup", async () => {
    await scene.must("backup", "--vault", "v");
    await scene.place.emptyVolume("etcd-0");
    await scene.expectWhole(await scene.must("restore", "--vault", "v", "--yes"));
  });

  outOfMemory(scene);
}

function fullDatabase(scene: Scene) {
  test("NOSPACE is over", async () => {
    await scene.place.fillQuota();
    const ended = await scene.fix();
    expect(await scene.place.insist("etcd-0", ["alarm", "list"]), said(ended)).toBe("");
    await scene.expectWhole(ended);
  });
}

function outOfMemory(scene: Scene) {
  test("an OOM loop is left to a person, with the limit to raise", async () => {
    const member = await scene.place.starveMemory();
    const before = await scene.setAsideOn(member);
    const ended = await scene.fix();
    expect(ended.code, said(ended)).toBe(3);
    expect(ended.stdout, said(ended)).toMatch(/OOM-killed|out of memory|lack of memory/);
    expect(ended.stdout, said(ended)).toMatch(/16 ?[mM]/);
    expect(await scene.setAsideOn(member)).toBe(before);
  });
}
