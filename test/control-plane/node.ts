/** A node of kubeadm in memory, which can be read and records what else it is asked to do. */
import { stringify } from "yaml";
import type { Host, HostAction } from "../../src/adapters/host/host.ts";
import type { ControlPlaneReading } from "../../src/data/backup/control-plane-part.ts";
import type { Source } from "../../src/data/backup/source.ts";
import { parseSpec } from "../../src/cluster-file/load.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { readControlPlane } from "../../src/jobs/backup/control-plane/read-control-plane.ts";

export const pki = "/etc/kubernetes/pki";

export const specOf = (members: object = { a: "10.0.0.1", b: "10.0.0.2", c: "10.0.0.3" }, more: object = {}): Spec =>
  parseSpec(JSON.stringify({ name: "trial", hosts: "kubeadm", members, ...more }), { file: "/site/cluster.yaml" });

type Volume = readonly [name: string, onHost: string, inside: string, readOnly: boolean, type?: string];

function manifest(name: string, flags: readonly string[], volumes: readonly Volume[]): [string, string] {
  const volumeMounts = volumes.map(([volume, , mountPath, readOnly]) => ({ name: volume, mountPath, readOnly }));
  const containers = [{ name, image: `registry.example/${name}:3.5.30-0`, command: [name, ...flags], volumeMounts }];
  const hostPaths = volumes.map(([volume, path, , , type]) => ({ name: volume, hostPath: { path, type } }));
  return [`/etc/kubernetes/manifests/${name}.yaml`, stringify({ spec: { containers, volumes: hostPaths } })];
}

const etcdFlags = [
  "--name=a",
  "--data-dir=/var/lib/etcd",
  "--advertise-client-urls=https://10.0.0.1:2379",
  "--listen-client-urls=https://127.0.0.1:2379,https://10.0.0.1:2379",
  "--initial-advertise-peer-urls=https://10.0.0.1:2380",
  "--initial-cluster=a=https://10.0.0.1:2380",
  "--quota-backend-bytes=8589934592",
];
const apiServerFlags = [
  "--advertise-address=10.0.0.1",
  "--oidc-issuer-url=https://10.0.0.10:8443",
  `--tls-cert-file=${pki}/apiserver.crt`,
  "--encryption-provider-config=/inside/enc.yaml",
  "--audit-log-path=/var/log/audit/audit.log",
];

const usualFiles = (): [string, string][] => [
  ...["ca", "front-proxy-ca", "etcd/ca", "apiserver", "etcd/peer"].flatMap((name): [string, string][] => [
    [`${pki}/${name}.crt`, `certificate ${name}`],
    [`${pki}/${name}.key`, `secret ${name}`],
  ]),
  [`${pki}/sa.key`, "secret sa"],
  [`${pki}/sa.pub`, "public sa"],
  ["/srv/enc/enc.yaml", "secret aescbc"],
  ["/srv/enc/named-by-another.yaml", "more"],
  ["/var/log/audit/audit.log", "a log"],
  ["/etc/kubernetes/scheduler.conf", "a login"],
  manifest("etcd", etcdFlags, [["etcd-data", "/var/lib/etcd", "/var/lib/etcd", false]]),
  manifest("kube-apiserver", apiServerFlags, [
    ["k8s-certs", pki, pki, true],
    ["enc", "/srv/enc", "/inside", true, "Directory"],
    ["audit", "/var/log/audit", "/var/log/audit", false, "Directory"],
  ]),
  manifest("kube-controller-manager", [], []),
  manifest(
    "kube-scheduler",
    ["--kubeconfig=/etc/kubernetes/scheduler.conf"],
    [["kubeconfig", "/etc/kubernetes/scheduler.conf", "/etc/kubernetes/scheduler.conf", true]],
  ),
];

const configMaps: Readonly<Record<string, string>> = {
  ClusterConfiguration: stringify({
    apiVersion: "kubeadm.k8s.io/v1beta4",
    kind: "ClusterConfiguration",
    kubernetesVersion: "v1.34.3",
    controlPlaneEndpoint: "api.example:6443",
  }),
  kubelet: "kind: KubeletConfiguration\n",
};

export class MemoryNode {
  readonly files: Map<string, string>;
  /** The actions that would have changed it. */
  readonly changes: HostAction[] = [];
  readonly host = {
    act: async (actions: readonly HostAction[]) => actions.forEach((action) => this.#perform(action)),
    close: async () => undefined,
  } as unknown as Host;

  constructor(files = usualFiles()) {
    this.files = new Map(files);
  }

  #perform(action: HostAction): void {
    if (action.do === "read-config-map") return action.answer(configMaps[action.entry] ?? "");
    if (action.do === "read-bytes") {
      const text = this.files.get(action.path);
      return action.answer(text === undefined ? undefined : Buffer.from(text));
    }
    if (action.do !== "find-files") return void this.changes.push(action);
    const below = [...this.files].filter(([path]) => `${path}/`.startsWith(`${action.path}/`));
    action.answer(below.slice(0, action.most).map(([path, text]) => ({ path, mode: "600", size: text.length })));
  }
}

/** Reads the nodes of the members a, b and so on, whose etcd has ConfigMaps only encrypted. */
export function readNodes(...nodes: readonly MemoryNode[]): Promise<ControlPlaneReading> {
  const spec = specOf();
  const kv = { range: async () => ({ kvs: [{ value: Buffer.from("k8s:enc:aescbc:v1:first:0123") }] }) };
  const sources = nodes.map((_, index) => ({
    name: spec.members[index]?.name,
    member: { keys: async () => ({ kv }) },
  }));
  const openNode = async (member: Spec["members"][number]): Promise<Host> =>
    (nodes[spec.members.indexOf(member)] as MemoryNode).host;
  return readControlPlane(spec, { openNode }, sources as unknown as Source[]);
}

export async function usualPart(): Promise<NonNullable<ControlPlaneReading["part"]>> {
  const { part, missing } = await readNodes(new MemoryNode());
  if (part === undefined) throw new Error(missing);
  return part;
}
