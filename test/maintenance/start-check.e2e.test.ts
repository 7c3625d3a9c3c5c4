/** What etcd's initial corruption check finds, and when it finds nothing. */
import { afterEach, describe, expect, it } from "vitest";
import { said } from "../support/ended.ts";
import { onVersion } from "../support/matrix.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { replaceValue } from "../harness/local/data.ts";

describe.each(onVersion("3.4.23"))("a follower of etcd %s that has wrong data and is started again", (version) => {
  let cluster: LocalCluster;
  afterEach(() => cluster.leave());

  /** @returns the name of a damaged member, which is stopped */
  async function damaged(snapshotCount: string): Promise<string> {
    cluster = new LocalCluster(version);
    await cluster.start({ "snapshot-count": snapshotCount });
    for (let round = 0; round < 40; round += 1) await cluster.etcdctl("put", "counter", String(round));
    await cluster.etcdctl("put", "ledger", "the-right-amount");
    await cluster.etcdctl("put", "counter", "the last");
    const bad = await cluster.nameOf("follower");
    await cluster.stopMember(bad);
    expect(replaceValue(cluster, bad, "the-right-amount", "the-wrong-amount")).toBeGreaterThan(0);
    return bad;
  }

  it("does not start when it knows the other members from a raft snapshot, and is rebuilt from them", async () => {
    const bad = await damaged("10");
    const refused = await cluster.quorate("up", "--yes");
    expect(refused.code).toBe(1);
    expect(said(refused)).toContain("E_MEMBER_FAILED");
    expect(said(refused)).toMatch(new RegExp(`quorate\\s+rebuild\\s+${bad}`));
    const rebuilt = await cluster.quorate("rebuild", bad, "--yes");
    expect(rebuilt.code, said(rebuilt)).toBe(0);
    expect(rebuilt.stdout).toMatch(/All 3 members have the same data/);
  });

  it("starts when it has no raft snapshot, because it then compares with no member, and is reported by hash-check", async () => {
    const bad = await damaged("10000");
    const up = await cluster.quorate("up", "--yes");
    expect(up.code, said(up)).toBe(0);
    const compared = await cluster.quorate("hash-check");
    expect(compared.code).toBe(3);
    expect(compared.stderr).toContain(`${bad} differs from the majority`);
  });
});
