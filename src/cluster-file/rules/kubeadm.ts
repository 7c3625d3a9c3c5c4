/** Fields that a cluster of kubeadm cannot have, since quorate would not apply them. */
import { byHand, joined } from "../../base/errors/advice.ts";
import { keptByKubeadm, kubeadmWays } from "../kubeadm.ts";
import type { Problem, YamlPath } from "../problem.ts";
import type { Candidate } from "../resolve/resolve.ts";

export function kubeadm({ file }: Candidate): Problem[] {
  if (file.hosts !== "kubeadm") return [];
  const { etcd, service } = file;
  const kept: readonly [unknown, YamlPath, keyof typeof kubeadmWays][] = [
    [etcd?.version, ["etcd", "version"], "versions"],
    [etcd?.settings, ["etcd", "settings"], "settings"],
    [file.tls, ["tls"], "certificates"],
    [file.auth, ["auth"], "settings"],
    [service?.unit, ["service", "unit"], "settings"],
    [service?.["open-files"], ["service", "open-files"], "settings"],
    [service?.["memory-max"], ["service", "memory-max"], "settings"],
    [service?.environment, ["service", "environment"], "settings"],
  ];
  return kept
    .filter(([value]) => value !== undefined)
    .map(([, path, topic]) => ({
      code: "E_KUBEADM",
      path,
      atKey: true,
      message: `\`${path.join(".")}\` cannot be set with \`hosts: kubeadm\`: ${keptByKubeadm(topic)}`,
      remedies: [byHand`remove it; for a change`, joined(", ", kubeadmWays[topic])],
    }));
}
