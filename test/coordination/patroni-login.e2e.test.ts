/** Patroni logs in with a password, and keeps its token until etcd refuses it. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import { needClients } from "../recovery/real-clients.ts";
import { needProgram } from "../support/programs.ts";
import { harm } from "../harness/harms.ts";
import { eventually, nodes, PatroniNodes } from "./patroni-nodes.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

needClients();
needProgram("pg_ctlcluster");
const timeoutMs = 600_000;

test("PostgreSQL takes writes after a restore and a recovery, without a restart", { timeout: timeoutMs }, async () => {
  // Later patches refuse the request for the members with which Patroni 4.1.0 begins.
  const etcd = new LocalCluster("3.5.16");
  let patroni: PatroniNodes | undefined;
  onTestFinished(async ({ task }) => {
    if (task.result?.state === "fail") console.error(patroni?.logs());
    await patroni?.stop();
    await etcd.leave();
  }, timeoutMs);
  await etcd.start();
  const exported = join(etcd.folder, "patroni");
  await etcd.must("export", "patroni", "--host-dir", exported);
  const { etcd3 } = parse(readFileSync(join(exported, "patroni-etcd.yml"), "utf8")) as { etcd3: object };
  await etcd.withClient(({ kv }) => Promise.all(Array.from({ length: 300 }, () => kv.put("counter", "1"))));
  const running = (patroni = new PatroniNodes(etcd, etcd3));
  await running.start({ ttl: 30, retry_timeout: 10 });

  async function expectWrite(rows: number): Promise<void> {
    const leader = async (): Promise<(typeof nodes)[number] | undefined> => {
      const name = await running.key("leader");
      return nodes.find((node) => node === name);
    };
    await eventually(async () => {
      const primary = await leader();
      return primary !== undefined && (await running.roleOf(primary)) === "primary";
    });
    const primary = (await leader()) ?? "p1";
    expect(await running.primariesDuring(() => running.sql(primary, "insert into committed values (1)"))).toEqual([
      primary,
    ]);
    expect(await running.rowsOn(primary)).toBe(rows);
  }

  await etcd.must("backup");
  await etcd.must("restore", "--yes");
  await expectWrite(1);

  await etcd.stopMember("etcd-2");
  await harm(etcd, "data removed", ["etcd-0", "etcd-1"]);
  await etcd.must("recover", "--yes", "--name", "trial");
  await expectWrite(2);
});
