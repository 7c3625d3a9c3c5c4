/** Restores a cluster whose data is lost, from a proven backup in a folder. */
import { appendFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { must } from "../../test/lab/execute.js";
import { createLab } from "../../test/lab/lab.js";
import { Operator, said } from "../../test/lab/operator.js";
import { etcdFolder } from "../../test/support/etcd-binaries.js";
import { BareCluster } from "../anchors/bare-cluster.js";
import type { Case } from "../cases.js";
import { fill } from "../fill.js";
import { LocalCluster, version } from "../local-cluster.js";
import { takeTurns, timed } from "../measure.js";

const backupIn = (folder: string): string => `backup: { to: [${join(folder, "vault")}], compress: none }\n`;

export const restore: Case = {
  name: "restore",
  title: "three members are restored from a backup",
  needsLab: true,
  runs: 3,
  async measure(runs) {
    const cluster = await LocalCluster.of(3);
    try {
      appendFileSync(cluster.file, backupIn(cluster.folder));
      await cluster.quorate("up", "--yes");
      await fill(cluster.clientUrls[0] ?? "", await cluster.identity());
      await cluster.quorate("backup");
      const stored = readdirSync(join(cluster.folder, "vault"), { recursive: true, encoding: "utf8" });
      const snapshot = join(cluster.folder, "vault", stored.find((name) => name.endsWith(".db")) ?? "");
      const loseAll = (): Promise<unknown> => Promise.all(cluster.names.map((name) => cluster.lose(name)));
      const ours = async (): Promise<number> => {
        const { took } = await cluster.quorate("restore", "--yes");
        await loseAll();
        return took;
      };
      await loseAll();
      const local = await takeTurns(runs, ours, () => byHand(snapshot));
      return [
        {
          ...{ name: "restore-local", kind: "ratio", limit: 1.2, ...local },
          what: "`quorate restore` of three local members ÷ `etcdutl snapshot restore` three times in parallel, and a start",
        },
        {
          ...{ name: "restore-hosts", kind: "time", limit: 120_000, ours: await onHosts(snapshot, runs), anchor: [] },
          what: "`quorate restore` on three hosts that have lost all data, until their health is checked",
        },
      ];
    } finally {
      await cluster.discard();
    }
  },
};

async function byHand(snapshot: string): Promise<number> {
  const bare = await BareCluster.of(join(etcdFolder(version), "etcd"), 3);
  const initial = bare.members.map(({ name, peer }) => `${name}=${peer}`).join(",");
  const tool = [join(etcdFolder(version), "etcdutl"), "snapshot", "restore", snapshot, `--initial-cluster=${initial}`];
  const restoreAll = (): Promise<unknown> =>
    Promise.all(
      bare.members.map(async (member) => {
        await must([
          ...tool,
          `--name=${member.name}`,
          `--data-dir=${member.data}`,
          `--initial-advertise-peer-urls=${member.peer}`,
        ]);
        bare.exec(member);
        await bare.serving(member);
      }),
    );
  return timed(restoreAll).finally(() => bare.remove());
}

async function onHosts(snapshot: string, runs: number): Promise<number[]> {
  const lab = await createLab();
  try {
    const operator = await Operator.of(lab, { more: backupIn(lab.folder) });
    const run = async (...args: string[]): Promise<number> => {
      const ended = await operator.quorate(args);
      if (ended.code !== 0) throw new Error(said(ended));
      return ended.took;
    };
    await run("restore", "--snapshot", snapshot, "--yes");
    await run("backup");
    const times: number[] = [];
    while (times.length < runs) {
      for (const host of lab.hosts) await host.must("systemctl stop etcd; rm -r /var/lib/etcd/member");
      times.push(await run("restore", "--yes"));
    }
    return times;
  } finally {
    await lab.destroy();
  }
}
