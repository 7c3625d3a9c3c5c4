/** The records of a local cluster cannot be imported or rebuilt, so its advice is another. */
import { cpSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { said } from "../support/ended.ts";
import { HandedCluster } from "../export/handed-cluster.ts";

test("a local cluster whose pki is from before a rotation is refused, and serves again by the advice", async () => {
  const cluster = new HandedCluster("3.5.30", { members: ["etcd-0", "etcd-1", "etcd-2"] });
  onTestFinished(() => cluster.leave());
  await cluster.start();
  const pki = join(cluster.folder, ".quorate/trial/pki");
  cpSync(pki, cluster.at("older"), { recursive: true, verbatimSymlinks: true });
  await cluster.must("certs", "rotate-ca", "--yes");
  rmSync(pki, { recursive: true });
  renameSync(cluster.at("older"), pki);

  const refused = await cluster.quorate("up", "--yes");
  expect([refused.code, said(refused).replaceAll(/\s+/g, " ")]).toEqual([1, expect.stringContaining("rename that")]);
  renameSync(pki, cluster.at("older"));
  await cluster.must("stop", "--yes");
  expect(said(await cluster.must("up", "--yes"))).toContain("E_TRUST_REPLACED");
  await cluster.must("health");
});
