/** A cluster of three on each platform, as the log of its last member and the member list show it. */
import type { Remedy } from "../../src/base/errors/remedy.ts";
import type { Site, SiteMember } from "../../src/platforms/site.ts";

/** @param last what is known only of the last member */
export function siteWith(names: readonly string[], urlOf: (name: string) => string, last: Partial<SiteMember>): Site {
  const members = names.map((name, index): SiteMember => ({
    name,
    etcdName: name,
    id: `${index + 1}a2b3c4d5e6f7a8b`,
    isListed: true,
    peerUrls: [urlOf(name)],
    ...(index === names.length - 1 && last),
  }));
  return { access: "files", quorateWords: [], at: Date.UTC(2026, 2, 14, 12), members };
}

const hosts = ["a", "b", "c"];
const pods = ["kv-0", "kv-1", "kv-2"];
const servers = ["a-0a1b2c3d", "b-0a1b2c3d", "c-0a1b2c3d"];
const ofHost = (name: string): string => `https://10.0.0.${name.charCodeAt(0) - 96}:2380`;
const ofService = (name: string): string => `http://${name}:2380`;
const ofPod = (name: string): string => `http://${name}.kv-headless.shop.svc.cluster.local:2380`;

const withData = (dataDir: string, settings: Record<string, string> = {}): Partial<SiteMember> => ({
  dataDir,
  settings: { "data-dir": dataDir, ...settings },
});
const plainText = { "advertise-client-urls": "http://c:2379" };
const ofPods = { "advertise-client-urls": "http://kv-2.kv-headless.shop.svc.cluster.local:2379" };
const podTls = {
  "advertise-client-urls": "https://kv-2.kv-headless.shop.svc.cluster.local:2379",
  "trusted-ca-file": "/tls/ca.crt",
  "cert-file": "/tls/tls.crt",
  "key-file": "/tls/tls.key",
};
const ofKubeadm = {
  "cert-file": "/etc/kubernetes/pki/etcd/server.crt",
  "listen-metrics-urls": "http://127.0.0.1:2381",
};

export const sites = {
  plain: siteWith(hosts, ofHost, withData("/srv/etcd")),
  quorate: { ...siteWith(hosts, ofHost, withData("/var/lib/etcd")), access: "cluster-file" },
  systemd: siteWith(hosts, ofHost, {
    ...withData("/var/lib/etcd"),
    origin: { wrappers: ["systemd"], unit: "etcd.service" },
  }),
  kubeadm: siteWith(hosts, ofHost, withData("/var/lib/etcd", ofKubeadm)),
  docker: siteWith(hosts, ofService, {
    ...withData("/etcd-data", plainText),
    origin: { wrappers: ["docker"], container: "etcd-c" },
  }),
  compose: siteWith(hosts, ofService, {
    ...withData("/etcd-data", plainText),
    origin: { wrappers: ["compose"], container: "c-1" },
  }),
  swarm: siteWith(hosts, ofService, {
    ...withData("/etcd-data", plainText),
    origin: {
      wrappers: ["docker"],
      container: "kv_c.1.task",
      task: { service: "kv_c", slot: 1, replicas: 1, container: "kv_c.1.task", volumes: ["kv_c-data:/etcd-data"] },
    },
  }),
  statefulset: siteWith(pods, ofPod, withData("/data/etcd", podTls)),
  controller: {
    ...siteWith(pods, ofPod, withData("/data/etcd", podTls)),
    platform: "controller",
    owner: "EtcdCluster/kv",
  },
  "bitnami-chart": siteWith(pods, ofPod, withData("/bitnami/etcd/data", ofPods)),
  "bitnami-container": siteWith(hosts, ofService, {
    ...withData("/bitnami/etcd/data", plainText),
    origin: { wrappers: ["compose", "bitnami"], container: "c-1" },
  }),
  k3s: siteWith(servers, ofHost, withData("/var/lib/rancher/k3s/server/db/etcd")),
  rke2: siteWith(servers, ofHost, withData("/var/lib/rancher/rke2/server/db/etcd")),
  k0s: siteWith(hosts, ofHost, withData("/var/lib/k0s/etcd")),
  talos: siteWith(hosts, ofHost, withData("/var/lib/etcd", { "cert-file": "/system/secrets/etcd/server.crt" })),
} satisfies Record<string, Site>;

/** One of each kind that depends on the platform. */
export function remediesFor({ members }: Site): Remedy[] {
  const member = members.at(-1)?.name ?? "";
  const one = [member];
  return [
    { kind: "start", members: one },
    { kind: "stop", members: one },
    { kind: "restart", members: one },
    { kind: "restart", members: [] },
    { kind: "set-flags", members: [], flags: { "election-timeout": "2000" } },
    { kind: "remove-flags", members: one, flags: ["enable-v2"] },
    { kind: "change-settings", members: one, change: "correct --name" },
    { kind: "remove-variables", member, variables: ["ETCD_NAME"] },
    { kind: "set-version", member, version: "3.6" },
    { kind: "raise-cpu", member, limitCores: 0.25 },
    { kind: "raise-memory", member, limitBytes: 256 * 2 ** 20 },
    { kind: "read-log", member },
    { kind: "copy-data", member },
    { kind: "own-data", member, directory: "/data/etcd" },
    { kind: "remove-member", member },
    { kind: "replace-member", member, isAlarmed: true },
    { kind: "set-peer-urls", member, peerUrls: ["https://10.0.0.9:2380"] },
    { kind: "recover", survivor: member },
    { kind: "recover" },
    { kind: "restore" },
    { kind: "restore", snapshot: "/copy" },
    { kind: "recover-space" },
    { kind: "disarm-alarms" },
    { kind: "compact", keep: 1000 },
    { kind: "defragment", acceptsDowntime: false },
    { kind: "renew-certificates", members: one },
    { kind: "add-certificate-address", member, address: "10.0.0.9" },
    { kind: "replace-ca" },
  ];
}
