/** kubeadm's nodes as logs and endpoints show them, and their repairs by hand. */
import type { Command, Remedy } from "../../base/errors/remedy.ts";
import { kubeadmPaths } from "../../cluster-file/kubeadm.ts";
import { byPreset } from "../plain/platform.ts";
import { memberToAsk } from "../signs.ts";
import { memberAt, type Site, type SiteMember } from "../site.ts";
import { inStaticPod } from "../static-pod.ts";
import { everyOf, known, line, say } from "../words.ts";

const { manifest, certificates } = kubeadmPaths;

/** kubelet reads every file in the directory of manifests. */
const stoppedManifest = "/etc/kubernetes/etcd.yaml.stopped";

/** Units are also set up with kubeadm's certificates, but have no listener for its probes. */
export function isNode({ settings = {}, origin, etcdName, dataDir }: SiteMember): boolean {
  const hasCertificate = settings["cert-file"] === `${certificates}/server.crt`;
  const hasProbes = settings["listen-metrics-urls"]?.endsWith(":2381") === true && origin?.unit === undefined;
  const isPod = origin?.namespace === "kube-system" && origin.pod === `etcd-${etcdName}`;
  const isOfKubelet = origin?.wrappers?.some((one) => one === "kubelet" || one === "cri") === true;
  return (hasCertificate && (hasProbes || isPod || isOfKubelet)) || (isPod && dataDir === "/var/lib/etcd");
}

/** Nodes need not have etcdctl, but each member's pod has it. */
export function etcdctlInPod(command: Command, site: Site): Command {
  const node = memberToAsk(site, command)?.etcdName;
  const client = `${certificates}/healthcheck-client`;
  const login = ["--cacert", `${certificates}/ca.crt`, "--cert", `${client}.crt`, "--key", `${client}.key`];
  return inStaticPod(node, command, login);
}

export function byHandOnNodes(remedy: Remedy, site: Site): readonly Remedy[] | undefined {
  switch (remedy.kind) {
    case "stop":
      return everyOf(site, remedy.members).map(
        ({ name }) =>
          say`on the node of ${name}, run ${line("mv", manifest, stoppedManifest)}, and wait until etcd has exited`,
      );
    case "start":
      return everyOf(site, remedy.members).map(
        ({ name }) =>
          say`on the node of ${name}, let kubelet start etcd: ${line("mv", "-n", stoppedManifest, manifest)} puts back a manifest that was moved`,
      );
    // An upgrade writes these anew, and only a member without data reads them.
    case "set-flags": {
      const flags = Object.entries(remedy.flags);
      if (remedy.members.length !== 1 || !flags.every(([flag]) => flag.startsWith("initial-"))) return undefined;
      const change = flags.map(([flag, value]) => `--${flag}=${value}`).join(" and ");
      return [say`in etcd's manifest on the node of ${remedy.members.join("")}, set ${change}`];
    }
    case "change-settings":
      if (remedy.members.length !== 1) return undefined;
      return [
        say`in etcd's manifest on the node of ${remedy.members.join("")}, ${remedy.change}; an upgrade keeps only what the ConfigMap kubeadm-config has too`,
      ];
    case "read-log":
      return [
        say`on the node of ${memberAt(site, remedy.member).name}, read the files in /var/log/pods/kube-system_etcd-*/etcd`,
      ];
    // These also stop the API servers, and keep them from using what they have cached.
    case "recover":
      return [adopt, say`run ${line("quorate", "recover")}`];
    case "restore":
      return [
        adopt,
        say`run ${line("quorate", "restore", "--snapshot", known(remedy.snapshot, "FILE"), ...(remedy.snapshot === undefined ? [] : ["--skip-hash-check"]))}`,
      ];
    default:
      return byPreset(remedy, site, "kubeadm");
  }
}

const adopt = say`write a cluster file with ${line("quorate", "adopt", { blank: "root@NODE" })}, which changes no pod`;
