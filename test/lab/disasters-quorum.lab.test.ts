/** The quorum is lost, or seems to be. Authentication is on throughout. */
import { expect } from "vitest";
import { disastersOf } from "../disasters/disaster.ts";
import { damage, diagnosisOf, forbidForwarding, gone, hostsOf, inPart, recover } from "../disasters/recovering.ts";
import { until } from "./execute.ts";
import { heal, partition } from "./faults.ts";

const disaster = disastersOf(() => ({ more: "auth: { enabled: true }" }));
const operator = [{ address: "10.64.3.1" }, { address: "10.66.3.1" }];

disaster(
  "the network separates all members",
  "`recover` refuses; the cluster returns with the network",
  async (cluster, place) => {
    const [a, b, c] = hostsOf(cluster);
    await partition(a, [b, c]);
    await partition(b, [c]);
    await until("the leader to step down", 60_000, async () => (await place.operator.quorate(["health"])).code !== 0);
    await cluster.fails("E_QUORUM_ALIVE", ...recover);
    await Promise.all([a, b].map(heal));
    await place.clients.expectKept();
  },
);

disaster(
  "the operator reaches only one member of a working cluster",
  "`recover` refuses, even with `--gone`",
  async (cluster, place) => {
    const [, b, c] = hostsOf(cluster);
    for (const host of [b, c]) await partition(host, operator);
    await cluster.fails("E_QUORUM_ALIVE", ...recover, ...gone(b, c));
    await Promise.all([b, c].map(heal));
    await place.clients.expectKept();
  },
);

// Before the other recoveries: each begins a new log, which then lacks the earlier writes.
disaster(
  "two databases are overwritten, the third member is stale, and sshd forwards no port",
  "`recover` applies the log of a damaged member; nothing is lost",
  async (cluster, place) => {
    const [a, b, c] = hostsOf(cluster);
    await a.must("systemctl stop etcd");
    await place.clients.write(30);
    await Promise.all([a, b, c].map(forbidForwarding));
    await Promise.all([b, c].map((host) => damage(host, "echo damaged > snap/db")));
    await cluster.must(...recover, "--keep-uncommitted");
    await place.clients.expectKept();
  },
);

disaster(
  "two members lose their data, with authentication on",
  "`recover` continues from the third; writes and users are kept",
  async (cluster, place) => {
    const [a, b] = hostsOf(cluster);
    await place.operator.etcdctl(["role", "add", "kept"]);
    await place.wipe([a]);
    await place.clients.write();
    await place.wipe([b]);
    await cluster.fails("quorate recover", "up", "--yes");
    await cluster.must(...recover, "--keep-uncommitted");
    await place.clients.expectKept();
    expect((await place.operator.etcdctl(["auth", "status"])).stdout).toContain("Status: true");
    expect((await place.operator.etcdctl(["role", "delete", "kept"])).code).toBe(0);
  },
);

disaster(
  "quorate is killed during a recovery, and then all hosts lose power",
  "`up` is refused, and `recover` continues; nothing is lost",
  async (cluster, place) => {
    const [a, b, c] = hostsOf(cluster);
    await damage(b, "truncate -s 12288 snap/db");
    await place.clients.write();
    await damage(c, "truncate -s 12288 snap/db");
    const args = [...recover, "--keep-uncommitted"];
    // Right after the survivor's data is exchanged, and then while the others join.
    for (const boundary of [16, 24]) {
      expect((await place.operator.killedAt(boundary, ...args)).code).not.toBe(0);
      // A member without a quorum never finishes its start.
      await Promise.all([a, b, c].map((host) => host.powerLoss().then(() => host.boot({ awaitsUnits: false }))));
      await cluster.fails("E_UNFINISHED", "up", "--yes");
    }
    await cluster.must(...args);
    await a.reboot();
    await place.clients.expectKept();
  },
);

disaster(
  "only a stale member has usable data",
  "`recover` says that a backup has more, and skips revisions; none goes back",
  async (cluster, place) => {
    const [a, b, c] = hostsOf(cluster);
    await a.must("systemctl stop etcd");
    await place.clients.write(30);
    await cluster.must("backup", "--no-verify");
    await place.wipe([b, c]);
    const { choice } = await diagnosisOf(cluster);
    expect(choice?.unread.toSorted()).toEqual([b.name, c.name]);
    expect(Number(choice?.saved)).toBeGreaterThan(Number(choice?.revision));
    expect((await cluster.must("recover", "--yes", "--name", "lab")).stdout).toContain("loses less");
    // The writes that were announced as lost: after the survivor's revision, and before the recovery.
    const isLost = (revision: number): boolean =>
      revision > Number(choice?.revision) && revision < Number(choice?.bumpTo);
    await place.clients.expectKept(Infinity, isLost);
    expect(place.clients.answers.map(({ type }) => type)).toContain("compacted");
  },
);

disaster(
  "two hosts are lost, and return later as a second cluster",
  "`recover` needs `--gone`, and serves from the third; later it stops the old members and adds them again",
  async (cluster, place) => {
    const [a, b, c] = hostsOf(cluster);
    await b.powerLoss();
    await place.clients.write();
    await c.powerLoss();
    await cluster.fails("E_MAY_SERVE", ...recover);
    expect(await inPart(cluster, ...recover, ...gone(b, c), "--keep-uncommitted")).toContain("serves again");
    await place.clients.write();
    // Clients of a second cluster do lose their writes, so these ones pause.
    place.clients.stop();
    await partition(a, [b, c]);
    await Promise.all([b.boot(), c.boot()]);
    const second = { ETCDCTL_ENDPOINTS: `https://${b.address}:2379` };
    await until(
      "a second cluster",
      120_000,
      async () => (await place.operator.etcdctl(["put", "astray", "1"], second)).code === 0,
    );
    await cluster.fails("E_SECOND_CLUSTER", "up", "--yes");
    await cluster.fails("disagree about the leader", "health");
    expect((await place.operator.killedAt(5, ...recover)).stdout).toMatch(/second\s+cluster/);
    await heal(a);
    await cluster.must(...recover);
    const stored = await place.clients.stored(second.ETCDCTL_ENDPOINTS);
    expect(place.clients.written.filter(({ key, revision }) => stored.get(key)?.revision !== revision)).toEqual([]);
    expect((await place.operator.etcdctl(["get", "astray"], second)).stdout).toBe("");
  },
);
