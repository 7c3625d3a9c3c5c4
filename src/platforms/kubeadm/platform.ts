/** kubeadm's static pods. kubeadm keeps their versions, settings, certificates and nodes. */
import { byHand } from "../../base/errors/advice.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import { byVerbs } from "../own/platform.ts";
import type { Platform } from "../platform.ts";
import type { Site } from "../site.ts";
import { line, say } from "../words.ts";
import { nodeCertificates } from "./certificate-files.ts";
import { ways } from "./ways.ts";
import { byHandOnNodes, etcdctlInPod, isNode } from "./without-file.ts";

export const kubeadm: Platform = {
  id: "kubeadm",
  name: "kubeadm",
  keeps: ["versions", "settings", "certificates", "nodes", "clients"],
  plans: "static-pods",
  restartsWithoutData: true,
  hasControlPlane: true,
  certificatesOf: nodeCertificates,
  isCompactedByClients: true,
  recognizes: ({ members }) => members.some(isNode),
  translate: (remedy, site) =>
    (site.access === "cluster-file" ? undefined : byHandOnNodes(remedy, site)) ?? translate(remedy, site),
  etcdctl: etcdctlInPod,
};

/** Of such hosts, only the first has the CA's key, without which kubeadm renews nothing. */
const onEtcdHosts = say`; if the hosts run only etcd, use ${line("quorate", "certs", "renew", "--ssh", { blank: "HOST" })} instead, with --ssh for each`;

function translate(remedy: Remedy, site: Site): readonly Remedy[] | undefined {
  switch (remedy.kind) {
    case "set-flags":
    case "remove-flags":
      return undefined;
    case "change-settings":
      return inManifests(remedy.change);
    case "remove-variables":
      return inManifests(`remove ${remedy.variables.join(", ")}`);
    case "set-version":
      return inManifests("name an image with the version that has written the data");
    case "by-platform":
      // These name verbs that need a cluster file.
      if (site.access !== "cluster-file" && ["nodes", "unstarted member"].includes(remedy.topic)) return undefined;
      return remedy.change === undefined ? [ways[remedy.topic]] : inManifests(remedy.change);
    case "renew-certificates":
      return [{ kind: "by-hand", words: [...ways.certificates.words, ...onEtcdHosts.words] }];
    case "replace-ca":
      return [ways.CA];
    // `kubeadm certs renew` would keep the names of the old certificate.
    case "add-certificate-address":
      return [
        byHand`add the address under \`etcd.local.peerCertSANs\` in kubeadm's configuration file; on that node, move the certificate and its key away, and run ${line("kubeadm", "init", "phase", "certs", "etcd-peer", "--config", { blank: "FILE" })}; for the server certificate, use serverCertSANs and etcd-server instead`,
      ];
    // kubelet restarts a pod whose manifest has changed.
    case "restart":
      return [];
    default:
      return site.access === "cluster-file" ? byVerbs(remedy, site) : undefined;
  }
}

const inManifests = (change: string): Remedy[] => [{ kind: "by-hand", words: [`${change}: `, ...ways.settings.words] }];
