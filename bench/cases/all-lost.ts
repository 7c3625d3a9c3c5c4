/** Restores three hosts that have lost all data. */
import { createLab } from "../../test/lab/lab.ts";
import { Operator } from "../../test/lab/operator.ts";
import { said } from "../../test/support/ended.ts";
import type { Case } from "../cases.ts";
import { snapshotFiles } from "../snapshot-files.ts";
import { backupIn } from "./restore.ts";

export const allLost: Case = {
  name: "all-lost",
  title: "three hosts that have lost all data are restored from a backup",
  needsLab: true,
  runs: 5,
  async measure(runs) {
    const ours = await onHosts((await snapshotFiles()).at(-1)?.path ?? "", runs);
    const what = "`quorate restore` on three hosts that have lost all data, until their health is checked";
    return [{ name: "restore-hosts", kind: "time", limit: 120_000, ours, anchor: [], what }];
  },
};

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
