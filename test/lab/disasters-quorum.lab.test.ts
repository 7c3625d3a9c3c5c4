/** The quorum is lost, or seems to be. Authentication is on throughout. */
import { expect } from "vitest";
import { disastersOf } from "../disasters/disaster.ts";
import { damage, diagnosisOf, forbidForwarding, gone, hostsOf, inPart, recover } from "../recovery/lab-scene.ts";
import { until } from "./execute.ts";
import { heal, partition } from "./faults.ts";

const disaster = disastersOf(() => ({ more: "auth: { enabled: true }" }));
const operator = [{ address: "10.64.3.1" }, { address: "10.66.3.1" }];

disaster(
  "the network separates all members",
  "`recover` refuses; the cluster returns with the network",
  async (scene) => {
    const [a, b, c] = hostsOf(scene);
    await partition(a, [b, c]);
    await partition(b, [c]);
    await until("the leader to step down", 60_000, async () => (await scene.operator.quorate(["health"])).code !== 0);
    await scene.fails("E_QUORUM_ALIVE", ...recover);
    await Promise.all([a, b].map(heal));
    await scene.clients.expectKept();
  },
);

disaster(
  "the operator reaches only one member of a working cluster",
  "`recover` refuses, even with `--gone`",
  async (scene) => {
    const [, b, c] = hostsOf(scene);
    for (const host of [b, c]) await partition(host, operator);
    await scene.fails("E_QUORUM_ALIVE", ...recover, ...gone(b, c));
    await Promise.all([b, c].map(heal));
    await scene.clients.expectKept();
  },
);

// Before the other recoveries: each begins a new log, which then lacks the earlier writes.
disaster(
  "two databases are overwritten, the third member is stale, and sshd forwards no port",
  "`recover` applies the log of a damaged member; nothing is lost",
  async (scene) => {
    const [a, b, c] = hostsOf(scene);
    await a.must("systemctl stop etcd");
    await scene.clients.write(30);
    await Promise.all([a, b, c].map(forbidForwarding));
    await Promise.all([b, c].map((host) => damage(host, "echo damaged > snap/db")));
    await scene.must(...recover, "--keep-uncommitted");
    await scene.clients.expectKept();
  },
);

disaster(
  "two members lose their data, with authentication on",
  "`recover` continues from the third; writes and users are kept",
  async (scene) => {
    const [a, b] = hostsOf(scene);
    await scene.operator.etcdctl(["role", "add", "kept"]);
    await scene.wipe([a]);
    await scene.clients.write();
    await scene.wipe([b]);
    await scene.fails("quorate recover", "up", "--yes");
    await scene.must(...recover, "--keep-uncommitted");
    await scene.clients.expectKept();
    expect((await scene.operator.etcdctl(["auth", "status"])).stdout).toContain("Status: true");
    expect((await scene.operator.etcdctl(["role", "delete", "kept"])).code).toBe(0);
  },
);

disaster(
  "quorate is killed during a recovery, and then all hosts lose power",
  "`up` is refused, and `recover` continues; nothing is lost",
  async (scene) => {
    const [a, b, c] = hostsOf(scene);
    await damage(b, "truncate -s 12288 snap/db");
    await scene.clients.write();
    await damage(c, "truncate -s 12288 snap/db");
    const args = [...recover, "--keep-uncommitted"];
    // Right after the survivor's data is exchanged, and then while the others join.
    for (const boundary of [16, 24]) {
      expect((await scene.operator.killedAt(boundary, ...args)).code).not.toBe(0);
      // A member without a quorum never finishes its start.
      await Promise.all([a, b, c].map((host) => host.powerLoss().then(() => host.boot({ awaitsUnits: false }))));
      await scene.fails("E_UNFINISHED", "up", "--yes");
    }
    await scene.must(...args);
    await a.reboot();
    await scene.clients.expectKept();
  },
);

disaster(
  "only a stale member has usable data",
  "`recover` says that a backup has more, and skips revisions; none goes back",
  async (scene) => {
    const [a, b, c] = hostsOf(scene);
    await a.must("systemctl stop etcd");
    await scene.clients.write(30);
    await scene.must("backup", "--no-verify");
    await scene.wipe([b, c]);
    const { choice } = await diagnosisOf(scene);
    expect(choice?.unread.toSorted()).toEqual([b.name, c.name]);
    expect(Number(choice?.saved)).toBeGreaterThan(Number(choice?.revision));
    expect((await scene.must("recover", "--yes", "--name", "lab")).stdout).toContain("loses less");
    // The writes that were announced as lost: after the survivor's revision, and before the recovery.
    const isLost = (revision: number): boolean =>
      revision > Number(choice?.revision) && revision < Number(choice?.bumpTo);
    await scene.clients.expectKept(Infinity, isLost);
    expect(scene.clients.answers.map(({ type }) => type)).toContain("compacted");
  },
);

disaster(
  "two hosts are lost, and return later as a second cluster",
  "`recover` needs `--gone`, and serves from the third; later it stops the old members and adds them again",
  async (scene) => {
    const [a, b, c] = hostsOf(scene);
    await b.powerLoss();
    await scene.clients.write();
    await c.powerLoss();
    await scene.fails("E_MAY_SERVE", ...recover);
    expect(await inPart(scene, ...recover, ...gone(b, c), "--keep-uncommitted")).toContain("serves again");
    await scene.clients.write();
    // Clients of a second cluster do lose their writes, so these ones pause.
    scene.clients.stop();
    await partition(a, [b, c]);
    await Promise.all([b.boot(), c.boot()]);
    const second = { ETCDCTL_ENDPOINTS: `https://${b.address}:2379` };
    await until(
      "a second cluster",
      120_000,
      async () => (await scene.operator.etcdctl(["put", "astray", "1"], second)).code === 0,
    );
    await scene.fails("E_SECOND_CLUSTER", "up", "--yes");
    await scene.fails("disagree about the leader", "health");
    expect((await scene.operator.killedAt(5, ...recover)).stdout).toMatch(/second\s+cluster/);
    await heal(a);
    await scene.must(...recover);
    const stored = await scene.clients.stored(second.ETCDCTL_ENDPOINTS);
    expect(scene.clients.written.filter(({ key, revision }) => stored.get(key)?.revision !== revision)).toEqual([]);
    expect((await scene.operator.etcdctl(["get", "astray"], second)).stdout).toBe("");
  },
);
