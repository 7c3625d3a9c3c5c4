/** `quorate restore` on three nodes of kubeadm, against Kubernetes' documented steps as a script over SSH. */
import { copyFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { installClients } from "../../scripts/test-clients.mjs";
import { createKubeadmLab, isApiReady } from "../../test/lab/by-kubeadm.js";
import type { Ended } from "../../test/lab/execute.js";
import { project } from "../../test/lab/folders.js";
import type { Lab } from "../../test/lab/lab.js";
import { Operator, said } from "../../test/lab/operator.js";
import type { Case } from "../cases.js";
import { takeTurns, type Figure } from "../measure.js";

const timeout = 900_000;

function succeeded(ended: Ended): Ended {
  if (ended.code !== 0) throw new Error(said(ended));
  return ended;
}

/** Each side decides for itself when it is done, and kubectl checks that. */
async function untilAllReady(lab: Lab, running: Promise<Ended>): Promise<number> {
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

async function measureIn(lab: Lab, runs: number): Promise<Figure[]> {
  const operator = await Operator.of(lab);
  await rm(operator.file);
  const env = { PATH: `${operator.etcd}:${process.env["PATH"] ?? ""}` };
  const quorate = (...args: string[]): Promise<Ended> => operator.quorate([...args, "--yes"], { timeout, env });
  const adopt = (): Promise<Ended> => quorate("adopt", ...lab.hosts.map(({ address }) => `root@${address}`));
  for (const { root } of lab.hosts) await copyFile(join(operator.etcd, "etcdutl"), join(root, "usr/local/bin/etcdutl"));
  const snapshot = await saveSnapshot(lab, operator);
  succeeded(await adopt());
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

export const kubeadm: Case = {
  name: "kubeadm",
  title: "a restore of three nodes of kubeadm",
  needsLab: true,
  provide: installClients,
  runs: 3,
  async measure(runs) {
    const lab = await createKubeadmLab();
    return measureIn(lab, runs).finally(() => lab.destroy());
  },
};
