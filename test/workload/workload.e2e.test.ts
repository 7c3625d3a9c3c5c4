/** The workload on real clusters, during failures and restarts of members. */
import { afterEach, describe, expect, it } from "vitest";
import { openClient } from "../etcd-client/client.ts";
import { startWorkload, type Workload } from "./clients/workload.ts";
import type { Verdict } from "../../src/jobs/drill/verdict.ts";
import { verdictLine } from "./verdict-line.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import type { RealMember } from "../support/real-member.ts";
import { until } from "../support/until.ts";
import { onVersion } from "../support/matrix.ts";

const sleep = (milliseconds: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, milliseconds));

describe.each(onVersion("3.6.16"))("clients of etcd %s", (version) => {
  let etcd: RealEtcd;

  afterEach(() => etcd?.remove());

  /** Runs `act` on a cluster of three members while clients send requests. @returns the verdict */
  async function under(act: (load: Workload) => Promise<void>): Promise<Verdict> {
    etcd = await realEtcd({ version, size: 3 });
    const load = await startWorkload({
      endpoints: () => etcd.members.map(({ clientUrl }) => clientUrl),
      tls: async () => etcd.tls,
    });
    await until(() => load.acknowledged > 50);
    await act(load);
    const verdict = await load.stop();
    console.log(`${version}: ${verdictLine(verdict)}; retried ${verdict.retried}`);
    return verdict;
  }

  async function leader(): Promise<RealMember> {
    for (const member of etcd.members) {
      const client = openClient(member.clientUrl, { tls: async () => etcd.tls });
      try {
        const { header, leader: of } = await client.maintenance.status({ deadline: 5_000 });
        if (header?.memberId === of) return member;
      } finally {
        await client.close();
      }
    }
    throw new Error("no member leads");
  }

  /** Transfers leadership to another member. */
  async function transferLeadership(from: RealMember): Promise<void> {
    const client = openClient(from.clientUrl, { tls: async () => etcd.tls });
    try {
      const { members } = await client.cluster.list();
      const { header } = await client.maintenance.status();
      const target = members.find(({ ID }) => ID !== header?.memberId);
      await client.maintenance.moveLeader(target?.ID ?? 0n, { deadline: 10_000 });
    } finally {
      await client.close();
    }
  }

  it("lose no write in an undisturbed cluster, and delete their keys", async () => {
    const verdict = await under((load) => load.during("control", () => until(() => load.acknowledged > 150)));
    expect(verdict).toMatchObject({ outcome: "held", failed: 0, lost: 0, findings: [] });
    expect(verdict.watchEvents).toBeGreaterThanOrEqual(verdict.writes);
    const { stdout } = await etcd.etcdctl("get", "", "--prefix", "--keys-only");
    expect(stdout.trim()).toBe("");
  });

  it("lose no write when the leader is killed, and the verdict has the longest stall", async () => {
    const verdict = await under(async (load) => {
      await load.during("change", async () => {
        const victim = await leader();
        await victim.kill();
        await sleep(3_000);
        victim.start();
        await etcd.ready();
      });
    });
    expect(verdict).toMatchObject({ outcome: "held", failed: 0, lost: 0 });
    // An election begins when no heartbeat has arrived for an election timeout, part of which may have passed before
    // the kill.
    expect(verdict.stall.longest).toBeGreaterThan(500);
    expect(verdict.retried).toBeGreaterThan(0);
  });

  it("lose no write when each member transfers its leadership and is restarted in turn", async () => {
    const verdict = await under(async (load) => {
      const begin = performance.now();
      await load.during("change", async () => {
        for (const member of etcd.members) {
          if ((await leader()) === member) await transferLeadership(member);
          await member.stop();
          member.start();
          await etcd.ready();
        }
      });
      await load.control(performance.now() - begin);
    });
    expect(verdict).toMatchObject({ outcome: "held", failed: 0, lost: 0 });
    expect(verdict.comparison?.change.longest).toBeGreaterThan(0);
    expect(verdict.comparison?.control.longest).toBeGreaterThan(0);
  });
});
