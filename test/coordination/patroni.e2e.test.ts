/** etcd is set back to before a failover of PostgreSQL, while only the new primary has the last 50,000 rows. */
import { expect, onTestFinished, test, vi } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { oneOf } from "../support/matrix.ts";
import { needProgram } from "../support/programs.ts";
import { harm } from "../harness/harms.ts";
import { eventually, nodes, PatroniNodes, type NodeName } from "./patroni-nodes.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

needClients();
needProgram("pg_ctlcluster");
const timeoutMs = 600_000;
vi.setConfig({ testTimeout: timeoutMs });

/** With these settings, the primary outlasts the outage of etcd even on a busy machine. */
const patient = { ttl: 200, retry_timeout: 90 };
/** These are the lowest values that Patroni accepts. */
const hasty = { ttl: 20, retry_timeout: 3 };

async function start(settings: object): Promise<{ etcd: LocalCluster; patroni: PatroniNodes }> {
  const etcd = new LocalCluster("3.5.30", { hasAuth: false });
  const patroni = new PatroniNodes(etcd);
  onTestFinished(async ({ task }) => {
    if (task.result?.state === "fail") console.error(patroni.logs());
    await patroni.stop();
    await etcd.leave();
  }, timeoutMs);
  await etcd.start();
  await patroni.start(settings);
  return { etcd, patroni };
}

/** @param setBack gives what quorate has printed, which must name the leader key */
async function expectToStay(patroni: PatroniNodes, primary: NodeName, setBack: () => Promise<string>): Promise<void> {
  const rows = await patroni.commitAlone(primary);
  expect(await patroni.rowsOn("p1")).toBe(rows - 50_000);
  let printed = "";
  expect(await patroni.primariesDuring(async () => (printed = await setBack()))).toEqual([primary]);
  expect(printed).toMatch(/(left out|Skipped)\s+\/service\/pg\/leader/);
  expect(await patroni.key("leader")).toBe(primary);
  await patroni.catchUp(primary);
  for (const node of nodes) expect(await patroni.rowsOn(node)).toBe(rows);
}

async function run(etcd: LocalCluster, ...args: readonly string[]): Promise<string> {
  const { stdout, stderr } = await etcd.must(...args, "--yes");
  return stdout + stderr;
}

async function revisionAfter(etcd: LocalCluster, ...args: readonly string[]): Promise<string> {
  const { header } = JSON.parse(await etcd.etcdctl(...args, "-w", "json")) as { header: { revision: number } };
  return String(header.revision);
}

type Way = readonly [claim: string, expectClaim: (etcd: LocalCluster, patroni: PatroniNodes) => Promise<void>];

/** Each leaves the same keys out, so the first shows what Patroni does then. */
const ways: readonly Way[] = [
  [
    "a restore keeps the primary and its rows, which the same restore with --exact loses",
    async (etcd, patroni) => {
      await etcd.must("backup");
      await patroni.failOver("p1", "p2");
      await expectToStay(patroni, "p2", () => run(etcd, "restore"));

      expect(await patroni.commitAlone("p2")).toBe(100_000);
      expect(await run(etcd, "restore", "--exact")).toContain("--exact keeps /service/pg/leader");
      await patroni.awaitLeader("p1");
      await eventually(async () => (await patroni.rowsOn("p2")) === 50_000);
    },
  ],
  [
    "a point-in-time restore does not repeat the failover that was asked for at that time",
    async (etcd, patroni) => {
      await etcd.must("backup");
      const revision = await revisionAfter(etcd, "put", "/service/pg/failover", '{"member":"p3"}');
      await patroni.failOver("p1", "p3");
      await patroni.failOver("p3", "p2");
      await etcd.must("archive", "--once");
      await expectToStay(patroni, "p2", async () => {
        const printed = await run(etcd, "restore", "--revision", revision);
        expect(printed).toMatch(/left out +\/service\/pg\/failover/);
        return printed;
      });
    },
  ],
  [
    "a recovery from a survivor that has missed the failover keeps the primary",
    async (etcd, patroni) => {
      await etcd.stopMember("etcd-2");
      await patroni.failOver("p1", "p2");
      await expectToStay(patroni, "p2", async () => {
        await harm(etcd, "data removed", ["etcd-0", "etcd-1"]);
        return run(etcd, "recover", "--name", "trial");
      });
    },
  ],
  [
    "an undo, and a restore of keys with --delete-extra, leave the leader key to its holder",
    async (etcd, patroni) => {
      await etcd.etcdctl("put", "/service/web/address", "kept");
      await etcd.must("backup");
      const deletion = await patroni.whileDead("p1", async () => {
        const revision = await revisionAfter(etcd, "del", "--prefix", "/service/");
        await eventually(async () => (await patroni.key("leader")) !== "");
        return revision;
      });
      const primary = (await patroni.key("leader")) === "p2" ? "p2" : "p3";
      await patroni.awaitLeader(primary);
      await patroni.catchUp(primary);
      const prefix = ["--prefix", "/service/"];
      await expectToStay(patroni, primary, () => run(etcd, "keys", "undelete", ...prefix, "--deletion", deletion));
      expect(await etcd.etcdctl("get", "/service/web/address")).toContain("kept");
      await expectToStay(patroni, primary, () => run(etcd, "keys", "restore", ...prefix, "--delete-extra"));
    },
  ],
];

test.each(oneOf(ways[0]!, ways))("%s", async (_, expectClaim) => {
  const { etcd, patroni } = await start(patient);
  await expectClaim(etcd, patroni);
});

test("a primary outside of the old `sync` is elected again after an outage longer than the TTL", async () => {
  const { etcd, patroni } = await start({ ...hasty, synchronous_mode: true });
  await eventually(async () => /"p[23]"/.test(await patroni.key("sync")));
  await etcd.must("backup");
  const oldSync = (await etcd.must("keys", "get", "--from", "latest", "/service/pg/sync")).stdout;
  const primary = oldSync.includes('"p2"') ? "p3" : "p2";
  await patroni.failOver("p1", primary);
  await expectToStay(patroni, primary, async () => {
    await etcd.must("stop", "--yes");
    // The length of the outage is the subject here.
    const expiry = performance.now() + 1_000 * hasty.ttl;
    await eventually(async () => performance.now() > expiry && (await patroni.roleOf(primary)) === "replica");
    return run(etcd, "restore");
  });
  expect(JSON.parse(await patroni.key("sync"))).toMatchObject({ leader: primary });
});
