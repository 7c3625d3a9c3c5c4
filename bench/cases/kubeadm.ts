/** Three nodes of kubeadm: `quorate restore` against Kubernetes' documented steps as a script, and a backup. */
import { appendFile, copyFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { installClients } from "../../scripts/test-clients.mjs";
import { createKubeadmLab, isApiReady } from "../../test/lab/by-kubeadm.ts";
import type { Timed } from "../../test/lab/execute.ts";
import { project } from "../../test/lab/folders.ts";
import type { Lab } from "../../test/lab/lab.ts";
import { Operator } from "../../test/lab/operator.ts";
import { said } from "../../test/support/ended.ts";
import type { Case } from "../cases.ts";
import { repeat, takeTurns, type Figure } from "../measure.ts";

const timeout = 900_000;

function succeeded(ended: Timed): Timed {
  if (ended.code !== 0) throw new Error(said(ended));
  return ended;
}

/** Each side decides for itself when it is done, and kubectl checks that. */
async function untilAllReady(lab: Lab, running: Promise<Timed>): Promise<number> {
  const { took } = succeeded(await running);
  if ((await Promise.all(lab.hosts.map(isApiReady))).includes(false)) throw new Error("an API server is not ready");
  return took;
}

async function saveSnapshot(lab: Lab, { etcd, folder }: Operator): Promise<string> {
  const [{ root, address } = lab.host("")] = lab.hosts;
  const at = (name: string): string => join(root, "etc/kubernetes/pki/etcd", name);
  const login = [
    "--cacert",
    at("ca.crt"),
    "--cert",
    at("healthcheck-client.crt"),
    "--key",
    at("healthcheck-client.key"),
  ];
  const file = join(folder, "snapshot.db");
  succeeded(await lab.run([join(etcd, "etcdctl"), ...login, `--endpoints=${address}:2379`, "snapshot", "save", file]));
  return file;
}

const adopt = (lab: Lab, operator: Operator): Promise<Timed> =>
  operator.quorate(["adopt", ...lab.hosts.map(({ address }) => `root@${address}`), "--yes"], runOptions(operator));

const runOptions = ({ etcd }: Operator): { timeout: number; env: Record<string, string> } => ({
  timeout,
  env: { PATH: `${etcd}:${process.env["PATH"] ?? ""}` },
});

async function measureRestore(lab: Lab, runs: number): Promise<Figure[]> {
  const operator = await Operator.of(lab);
  await rm(operator.file);
  const quorate = (...args: string[]): Promise<Timed> => operator.quorate([...args, "--yes"], runOptions(operator));
  for (const { root } of lab.hosts) await copyFile(join(operator.etcd, "etcdutl"), join(root, "usr/local/bin/etcdutl"));
  const snapshot = await saveSnapshot(lab, operator);
  succeeded(await adopt(lab, operator));
  const script = ["bash", join(project, "bench", "anchors", "kubeadm-restore.sh"), lab.env["QUORATE_SSH_CONFIG"] ?? ""];
  const nodes = lab.hosts.map(({ name, address }) => `${name}=${address}`);
  const compared = await takeTurns(
    runs,
    () => untilAllReady(lab, quorate("restore", "--snapshot", snapshot)),
    async () => {
      const took = await untilAllReady(lab, lab.run([...script, snapshot, ...nodes], { timeout }));
      // The script has made a cluster with another ID, which quorate's records must learn.
      succeeded(await quorate("up"));
      return took;
    },
  );
  const what =
    "`quorate restore` until all API servers are ready ÷ Kubernetes' steps as a script, on all nodes at once";
  return [{ name: "kubeadm-restore", kind: "ratio", limit: 1, ...compared, what }];
}

async function measureFiles(lab: Lab, runs: number): Promise<Figure[]> {
  const operator = await Operator.of(lab);
  await rm(operator.file);
  succeeded(await adopt(lab, operator));
  await writeFile(join(operator.folder, "passphrase"), "only for the bench\n", { mode: 0o600 });
  const backup = "backup: { to: [saved], encrypt: { passphrase-file: passphrase }, control-plane: true }\n";
  await appendFile(operator.file, backup);
  async function figureOf(name: string, words: readonly string[]): Promise<Figure> {
    const ours = await repeat(runs, async () => {
      await rm(join(operator.folder, "files"), { recursive: true, force: true });
      return succeeded(await operator.quorate([...words], runOptions(operator))).took;
    });
    const what = `\`quorate ${words.join(" ")}\` for three nodes of kubeadm, whole process`;
    return { name, kind: "time", limit: Infinity, ours, anchor: [], what };
  }
  return [
    await figureOf("control-plane-backup", ["backup"]),
    await figureOf("control-plane-files", ["backup", "control-plane", "--out", "files"]),
  ];
}

export const controlPlane: Case = {
  name: "control-plane",
  title: "a backup with the files of kubeadm's control plane",
  needsLab: true,
  provide: installClients,
  runs: 3,
  async measure(runs) {
    const lab = await createKubeadmLab();
    return measureFiles(lab, runs).finally(() => lab.destroy());
  },
};

export const kubeadm: Case = {
  name: "kubeadm",
  title: "a restore of three nodes of kubeadm",
  needsLab: true,
  provide: installClients,
  runs: 3,
  async measure(runs) {
    const lab = await createKubeadmLab();
    return measureRestore(lab, runs).finally(() => lab.destroy());
  },
};
