import { existsSync, readdirSync } from "node:fs";
import { dirname } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { said } from "../support/ended.ts";
import { harm } from "../harness/harms.ts";
import { onVersion } from "../support/matrix.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { replaceValue } from "../harness/local/data.ts";

interface Compared {
  readonly verdict: string;
  readonly odd: readonly string[];
  readonly members: readonly { readonly hash: number; readonly compactRevision: string }[];
}

describe.each(onVersion("3.4.23"))("the data of three members of etcd %s", (version) => {
  const cluster = new LocalCluster(version);
  const compared = (): Promise<Compared> => cluster.json<Compared>("hash-check");
  const newest = async (): Promise<number> =>
    Math.max(...(await cluster.members()).map(({ revision }) => Number(revision)));
  let bad = "";
  beforeAll(async () => {
    // The initial corruption check is off, so that a damaged member starts.
    await cluster.start({ "experimental-initial-corrupt-check": "false" });
    for (let round = 0; round < 12; round += 1) await cluster.etcdctl("put", "counter", String(round));
    await cluster.etcdctl("put", "ledger", "the-right-amount");
  });
  afterAll(() => cluster.leave());

  test("is equal according to its hashes", async () => {
    const ended = await cluster.quorate("hash-check");
    expect(ended.code, said(ended)).toBe(0);
    expect(ended.stdout).toMatch(/^All 3 members have the same data at revision \d+\.$/m);
  });

  test("is compacted up to the given revision, and no further", async () => {
    const ended = await cluster.quorate("compact", "--revision", "7", "--yes");
    expect(ended.code, said(ended)).toBe(0);
    expect(await cluster.etcdctl("get", "counter", "--rev", "7", "--print-value-only")).toMatch(/^\d+\n$/);
    await expect(cluster.etcdctl("get", "counter", "--rev", "6")).rejects.toThrow(/has been compacted/);
    expect((await compared()).members.map(({ compactRevision }) => compactRevision)).toEqual(["7", "7", "7"]);
    expect((await cluster.quorate("compact", "--revision", "7", "--yes")).stdout).toMatch(/^Nothing to do/);
    expect((await cluster.quorate("compact", "--revision", "5", "--yes")).stdout).toMatch(/^Nothing to do/);
  });

  test("keeps the requested number of revisions", async () => {
    const revision = await newest();
    const ended = await cluster.quorate("compact", "--keep", "2", "--yes");
    expect(ended.code, said(ended)).toBe(0);
    const kept = String(revision - 2);
    expect((await compared()).members.map(({ compactRevision }) => compactRevision)).toEqual([kept, kept, kept]);
    expect((await cluster.quorate("compact", "--yes")).stdout).toMatch(/^Nothing to do/);
  });

  test("cannot be compacted at a future revision", async () => {
    const ended = await cluster.quorate("compact", "--revision", "999999", "--yes");
    expect(ended.code).toBe(1);
    expect(ended.stderr).toContain("E_USAGE");
  });

  test("is not replaced when all members are equal", async () => {
    const ended = await cluster.quorate("rebuild", await cluster.nameOf("follower"), "--yes");
    expect(ended.code, said(ended)).toBe(0);
    expect(ended.stdout).toMatch(/^Nothing to do: the member has the data that the others have/);
  });

  test("is reported as different after one member's file was damaged", { tags: ["promise/corrupt"] }, async () => {
    bad = await cluster.nameOf("leader");
    await cluster.stopMember(bad);
    expect(replaceValue(cluster, bad, "the-right-amount", "the-wrong-amount")).toBeGreaterThan(0);
    await cluster.must("up", "--yes");
    const ended = await cluster.quorate("hash-check");
    expect(ended.code, said(ended)).toBe(3);
    expect(ended.stderr).toContain(`${bad} differs from the majority`);
    expect((await compared()).odd).toEqual([bad]);
  });

  test("is not replaced on a member that agrees with the majority", async () => {
    const right = (await cluster.members()).find(({ member }) => member !== bad)?.member ?? "";
    const ended = await cluster.quorate("rebuild", right, "--yes");
    expect(ended.stdout, said(ended)).toMatch(/^Nothing to do/);
    const forced = await cluster.quorate("rebuild", right, "--force", "--yes");
    expect(forced.code, said(forced)).toBe(1);
    expect(forced.stderr).toContain("E_HASH_SPLIT");
  });

  test(
    "is copied from the others when the damaged member is rebuilt, and its old data is kept",
    { tags: ["promise/corrupt"] },
    async () => {
      const before = await cluster.members();
      const ended = await cluster.quorate("rebuild", bad, "--yes");
      expect(ended.code, said(ended)).toBe(0);
      expect(ended.stdout).toMatch(/All 3 members have the same data at revision \d+\./);
      const after = await cluster.members();
      const idOf = (all: typeof before): string | undefined => all.find(({ member }) => member === bad)?.memberId;
      expect(idOf(after)).not.toBe(idOf(before));
      expect(await cluster.etcdctl("get", "ledger", "--print-value-only")).toBe("the-right-amount\n");
      const home = dirname(cluster.dataOf(bad));
      expect(existsSync(cluster.dataOf(bad))).toBe(true);
      expect(readdirSync(home).filter((name) => name.startsWith("data.aside-"))).toHaveLength(1);
      expect((await cluster.quorate("plan")).code).toBe(0);
      expect((await cluster.quorate("rebuild", bad, "--yes")).stdout).toMatch(/^Nothing to do/);
    },
  );

  test("is copied from the others also when etcd cannot start with its database", async () => {
    const broken = await cluster.nameOf("follower");
    await cluster.stopMember(broken);
    await harm(cluster, "database overwritten", [broken]);
    const ended = await cluster.quorate("rebuild", broken, "--yes");
    expect(ended.code, said(ended)).toBe(0);
    expect((await compared()).verdict).toBe("equal");
  });
});
