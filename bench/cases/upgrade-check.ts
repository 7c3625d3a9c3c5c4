/** The whole time of `quorate upgrade --check` on three members with 500 MB. */
import type { UpgradeCheck } from "../../src/engine/upgrade/check.ts";
import { execute } from "../../test/lab/execute.ts";
import { etcdFolder } from "../../test/support/etcd-binaries.ts";
import { readFileSync, writeFileSync } from "node:fs";
import type { Case } from "../cases.ts";
import { fill } from "../fill.ts";
import { cache, LocalCluster, version } from "../local-cluster.ts";
import { main } from "../measured-build.ts";
import { repeat } from "../measure.ts";

export const upgradeCheck: Case = {
  name: "upgrade-check",
  title: "3.6 is tried on a copy of each of three members",
  needsLab: false,
  runs: 3,
  async measure(runs) {
    const cluster = await LocalCluster.of(3);
    try {
      await cluster.quorate("up", "--yes");
      await fill(cluster.clientUrls[0] ?? "", await cluster.identity());
      const text = readFileSync(cluster.file, "utf8");
      writeFileSync(cluster.file, text.replace(etcdFolder(version), etcdFolder("3.6.16")));
      const ours = await repeat(runs, () => timeOf(cluster));
      const what = "`quorate upgrade --check` on three members with 494 MB each, whole process";
      return [{ name: "upgrade-check", kind: "time", limit: 60_000, ours, anchor: [], what }];
    } finally {
      await cluster.discard();
    }
  },
};

async function timeOf({ folder }: LocalCluster): Promise<number> {
  const argv = [process.execPath, main, "upgrade", "--check", "--json"];
  const { stdout, stderr, took } = await execute(argv, {
    cwd: folder,
    env: { QUORATE_CACHE: cache },
    timeout: 600_000,
  });
  const { members = [], unseen } = JSON.parse(stdout) as Partial<UpgradeCheck>;
  if (members.filter(({ trial }) => trial === "started").length !== 3 || unseen?.length !== 0)
    throw new Error(`not every member was tried:\n${stdout}${stderr}`);
  return took;
}
