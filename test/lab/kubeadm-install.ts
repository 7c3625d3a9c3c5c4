/** Builds a control plane of three nodes with the real `kubeadm init` and `kubeadm join`. */
import { copyFile, mkdir, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { stringify } from "yaml";
import { clients } from "../recovery/real-clients.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { project } from "./folders.ts";
import type { LabHost } from "./host.ts";

export const kubernetesVersion = "v1.34.3";
export const imageRepository = "registry.example";
export const nodeScript = join(project, "test", "lab", "kubeadm-node.sh");

const apiVersion = "kubeadm.k8s.io/v1beta4";
const certificateKey = "5c".repeat(32);
const timeout = 900_000;
const programOf = (name: string): string => join(clients.apiServer, "..", name);

const nodeRegistration = {
  criSocket: "unix:///run/containerd/containerd.sock",
  imagePullPolicy: "Never",
  ignorePreflightErrors: ["FileContent--proc-sys-net-ipv4-ip_forward"],
};

/** Long leases keep controllers from ending when all nodes share two busy cores. */
const patient = {
  extraArgs: [
    { name: "leader-elect-lease-duration", value: "90s" },
    { name: "leader-elect-renew-deadline", value: "75s" },
  ],
};

const kubelet = {
  apiVersion: "kubelet.config.k8s.io/v1beta1",
  kind: "KubeletConfiguration",
  cgroupDriver: "cgroupfs",
  failSwapOn: false,
  localStorageCapacityIsolation: false,
  imageGCHighThresholdPercent: 100,
  evictionHard: { "memory.available": "0%", "nodefs.available": "0%", "imagefs.available": "0%" },
};

/** Gives a host what a node has before kubeadm runs. */
export async function prepareNode(host: LabHost, etcd: string): Promise<void> {
  const controlPlane = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"].map(programOf);
  await copyInto(host, "srv/programs", [...controlPlane, join(etcdFolder(etcd), "etcd"), nodeScript]);
  await copyInto(host, "usr/local/bin", [programOf("kubeadm"), programOf("kubelet"), clients.kubectl]);
  await host.must(`sh /srv/programs/kubeadm-node.sh ${imageRepository} ${etcd}-0 ${kubernetesVersion}`, { timeout });
}

async function copyInto(host: LabHost, folder: string, paths: readonly string[]): Promise<void> {
  await mkdir(join(host.root, folder), { recursive: true });
  for (const path of paths) await copyFile(path, join(host.root, folder, basename(path)));
}

/** @param settings replace those of the ClusterConfiguration */
export async function initNode(host: LabHost, etcd: string, settings: object = {}): Promise<void> {
  const init = {
    apiVersion,
    kind: "InitConfiguration",
    certificateKey,
    skipPhases: ["addon"],
    localAPIEndpoint: { advertiseAddress: host.address },
    nodeRegistration,
  };
  const cluster = {
    apiVersion,
    kind: "ClusterConfiguration",
    kubernetesVersion,
    controlPlaneEndpoint: `${host.address}:6443`,
    imageRepository,
    etcd: { local: { imageTag: `${etcd}-0` } },
    dns: { disabled: true },
    proxy: { disabled: true },
    controllerManager: patient,
    scheduler: patient,
    ...settings,
  };
  await runKubeadm(host, "init --upload-certs", [init, cluster, kubelet]);
}

/** @param through a node whose API server is ready */
export async function joinNode(host: LabHost, through: LabHost): Promise<void> {
  await through.must(`kubeadm init phase upload-certs --upload-certs --config /root/kubeadm.yaml`, { timeout });
  const command = await through.must("kubeadm token create --print-join-command", { timeout });
  const [, apiServerEndpoint, token, hash] = /join (\S+) --token (\S+) .*-hash (\S+)/.exec(command) ?? [];
  const joining = {
    apiVersion,
    kind: "JoinConfiguration",
    discovery: { bootstrapToken: { apiServerEndpoint, token, caCertHashes: [hash] } },
    controlPlane: { certificateKey, localAPIEndpoint: { advertiseAddress: host.address } },
    nodeRegistration,
  };
  await runKubeadm(host, "join", [joining]);
}

async function runKubeadm(host: LabHost, words: string, documents: readonly object[]): Promise<void> {
  await writeFile(join(host.root, "root/kubeadm.yaml"), documents.map((one) => stringify(one)).join("---\n"));
  await host.must(`kubeadm ${words} --config /root/kubeadm.yaml`, { timeout });
}
