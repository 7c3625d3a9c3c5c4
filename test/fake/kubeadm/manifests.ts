/** The manifests that kubeadm writes, with the parts that quorate reads. */
export const manifestFolder = "/etc/kubernetes/manifests";
export const stoppedFolder = "/etc/kubernetes/manifests.stopped";
export const pkiFolder = "/etc/kubernetes/pki/etcd";
export const controlPlanePrograms = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"] as const;

export interface NodeAddress {
  readonly name: string;
  readonly address: string;
}

/** @param earlier the nodes that had joined before it; none for the first node, and for every node after an upgrade */
export function etcdFlags({ name, address }: NodeAddress, earlier: readonly NodeAddress[] = []): string[] {
  const initial = [...earlier, { name, address }].map((node) => `${node.name}=https://${node.address}:2380`);
  return [
    `--advertise-client-urls=https://${address}:2379`,
    `--cert-file=${pkiFolder}/server.crt`,
    "--client-cert-auth=true",
    "--data-dir=/var/lib/etcd",
    `--initial-advertise-peer-urls=https://${address}:2380`,
    `--initial-cluster=${initial.join(",")}`,
    ...(earlier.length === 0 ? [] : ["--initial-cluster-state=existing"]),
    `--key-file=${pkiFolder}/server.key`,
    `--listen-client-urls=https://127.0.0.1:2379,https://${address}:2379`,
    "--listen-metrics-urls=http://127.0.0.1:2381",
    `--listen-peer-urls=https://${address}:2380`,
    `--name=${name}`,
    `--peer-cert-file=${pkiFolder}/peer.crt`,
    "--peer-client-cert-auth=true",
    `--peer-key-file=${pkiFolder}/peer.key`,
    `--peer-trusted-ca-file=${pkiFolder}/ca.crt`,
    "--snapshot-count=10000",
    `--trusted-ca-file=${pkiFolder}/ca.crt`,
  ];
}

export const etcdManifest = (flags: readonly string[], version = "3.5.30"): string => `apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubeadm.kubernetes.io/etcd.advertise-client-urls: ${flags[0]?.split("=")[1] ?? ""}
  labels:
    component: etcd
    tier: control-plane
  name: etcd
  namespace: kube-system
spec:
  containers:
  - command:
    - etcd
${flags.map((flag) => `    - ${flag}`).join("\n")}
    image: registry.example/etcd:${version}-0
    name: etcd
    volumeMounts:
    - mountPath: /var/lib/etcd
      name: etcd-data
    - mountPath: ${pkiFolder}
      name: etcd-certs
  hostNetwork: true
  volumes:
  - hostPath:
      path: ${pkiFolder}
      type: DirectoryOrCreate
    name: etcd-certs
  - hostPath:
      path: /var/lib/etcd
      type: DirectoryOrCreate
    name: etcd-data
`;

export const controlPlaneManifest = (program: string): string => `apiVersion: v1
kind: Pod
metadata:
  labels:
    component: ${program}
    tier: control-plane
  name: ${program}
  namespace: kube-system
`;
