/** An operator with a cluster of kubeadm, the disasters that happen to it, and Kubernetes' own tools as judges. */
import type { ChildProcess } from "node:child_process";
import { mkdtempSync } from "node:fs";
import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { harm } from "../harness/harms.ts";
import { createKubeadmLab, kubectl, untilApiReady } from "./by-kubeadm.ts";
import type { Ended } from "./execute.ts";
import { staticPods } from "./fault-places.ts";
import type { LabHost } from "./host.ts";
import type { Lab } from "./lab.ts";
import { Operator, said } from "./operator.ts";

export const manifests = "/etc/kubernetes/manifests";

/** For what kubelet or a controller does by itself. A new controller manager first waits for its lease of 90 s. */
export const eventually = <T>(read: () => T | Promise<T>): ReturnType<typeof expect.poll<T>> =>
  expect.poll(read, { timeout: 400_000, interval: 1_000 });

const timeout = 900_000;

/** The operator's machine needs an etcd to try a backup. */
const withEtcdOnPath = () => ({ PATH: `${etcdFolder("3.5.30")}:${process.env["PATH"]}` });

export class KubeadmCluster {
  readonly nodes: readonly [LabHost, LabHost, LabHost];
  readonly lab: Lab;
  readonly operator: Operator;

  private constructor(lab: Lab, operator: Operator) {
    this.lab = lab;
    this.operator = operator;
    this.nodes = lab.hosts as [LabHost, LabHost, LabHost];
  }

  /** Three nodes with the namespace shop, and an operator without a cluster file. */
  static async boot(): Promise<KubeadmCluster> {
    const lab = await createKubeadmLab();
    const operator = await Operator.of(lab, { folder: mkdtempSync(join(lab.folder, "operator-")) });
    await rm(operator.file);
    const cluster = new KubeadmCluster(lab, operator);
    await cluster.kubectl("create namespace shop");
    await cluster.kubectl("-n shop create deployment web --image=registry.example/pause:3.10.1 --replicas=0");
    return cluster;
  }

  static async adopted(): Promise<KubeadmCluster> {
    const cluster = await KubeadmCluster.boot();
    await cluster.must("adopt", `root@${cluster.nodes[0].address}`, "--yes");
    return cluster;
  }

  quorate(...args: string[]): Promise<Ended> {
    return this.operator.quorate(args, { timeout, env: withEtcdOnPath() });
  }

  start(...args: string[]): ChildProcess {
    return this.operator.start(args, withEtcdOnPath());
  }

  async must(...args: string[]): Promise<string> {
    const ended = await this.quorate(...args);
    expect(ended.code, said(ended)).toBe(0);
    return ended.stdout;
  }

  async kubectl(words: string, node: LabHost = this.nodes[0]): Promise<string> {
    const ended = await kubectl(node, words);
    expect(ended.code, `kubectl ${words} on ${node.name}: ${said(ended)}`).toBe(0);
    return ended.stdout;
  }

  async write(name: string, node?: LabHost): Promise<void> {
    await this.kubectl(`-n shop create configmap ${name}`, node);
  }

  /** Asks the API server of each node once, without waiting: quorate has said that they are back. */
  async expectEverywhere(present: readonly string[], absent: readonly string[] = []): Promise<void> {
    for (const node of this.nodes) {
      expect(await this.kubectl("get --raw /readyz", node)).toBe("ok");
      const names = (await this.kubectl("-n shop get configmaps -o name", node))
        .replaceAll("configmap/", "")
        .split("\n");
      expect(names, node.name).toEqual(expect.arrayContaining([...present]));
      expect(
        names.filter((name) => absent.includes(name)),
        node.name,
      ).toEqual([]);
    }
  }

  /** Runs the real etcdctl, with the certificate that is on the node. */
  async etcdctl(node: LabHost, ...args: string[]): Promise<string> {
    const at = (name: string): string => join(node.root, "etc/kubernetes/pki/etcd", name);
    const login = [
      "--cacert",
      at("ca.crt"),
      "--cert",
      at("healthcheck-client.crt"),
      "--key",
      at("healthcheck-client.key"),
    ];
    const program = join(etcdFolder("3.5.30"), "etcdctl");
    const ended = await this.lab.run([program, ...login, `--endpoints=https://${node.address}:2379`, ...args]);
    return ended.stdout;
  }

  /** The names of the voters, as this node's member lists them. */
  async voters(node: LabHost = this.nodes[0]): Promise<string[]> {
    const lines = (await this.etcdctl(node, "member", "list")).split("\n").filter((line) => line.endsWith("false"));
    return lines.map((line) => line.split(", ")[2] ?? "").toSorted();
  }

  /** Every node reboots and gets new certificates, kubeadm upgrades these, and the controllers still work. */
  async expectKubeadmStillWorks(upgraded: readonly LabHost[] = this.nodes): Promise<void> {
    for (const node of this.nodes) {
      // A host cannot end while a command from outside, such as a watch, still runs in it.
      await node.exec("kill $(cat /run/watched-*.pid)");
      await eventually(() => node.must("find /run -maxdepth 1 -name 'watched-*.pid'")).toBe("");
      await node.reboot();
      await untilApiReady([node]);
      await node.must("kubeadm certs renew all", { timeout });
    }
    for (const node of upgraded) await node.must("kubeadm upgrade node", { timeout });
    await untilApiReady(this.nodes);
    await this.kubectl("-n shop create deployment later --image=registry.example/pause:3.10.1 --replicas=0");
    await eventually(() => this.kubectl("-n shop get replicasets -l app=later -o name")).not.toBe("");
    for (const node of this.nodes) {
      expect(await this.voters(node)).toEqual(this.nodes.map(({ name }) => name));
      expect(await node.must("systemctl list-unit-files --no-legend '*etcd*' || :")).toBe("");
    }
    await eventually(() => this.quorate("plan").then(({ stdout }) => stdout)).toContain("Nothing to do");
  }
}

/** The disk is emptied under the running member, which kubelet then starts again. */
export const loseData = (node: LabHost): Promise<void> => harm(staticPods, "data removed", [node]);

/** What `kubeadm upgrade` does to a manifest, on the disk of a node that is down. */
export async function nameOnlyItself({ name, address, root }: LabHost): Promise<void> {
  const path = join(root, manifests, "etcd.yaml");
  const text = (await readFile(path, "utf8")).replace(/^.*--initial-cluster-state=.*\n/m, "");
  await writeFile(path, text.replace(/--initial-cluster=.*/, `--initial-cluster=${name}=https://${address}:2380`));
}

export const pidsOf = (node: LabHost): Promise<string> =>
  node.must("pgrep -x 'etcd|kube-apiserver|kube-controller|kube-scheduler|kubelet'");

export const manifestsOf = (node: LabHost): Promise<string> => node.must(`cd ${manifests} && sha256sum *`);
