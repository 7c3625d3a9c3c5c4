/** The driver for the static pods of kubeadm. Kubernetes' own tools judge beside etcdctl. */
import type { ChildProcess } from "node:child_process";
import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { createKubeadmLab, kubectl, untilApiReady } from "../../lab/by-kubeadm.ts";
import type { ExecuteOptions, Timed } from "../../lab/execute.ts";
import { staticPods } from "../../lab/fault-places.ts";
import type { LabHost } from "../../lab/host.ts";
import { tutorialHosts, type Lab } from "../../lab/lab.ts";
import { Operator } from "../../lab/operator.ts";
import { slowlyUntil } from "./containers.ts";
import { etcdFolder } from "../../support/etcd-binaries.ts";
import { harm } from "../harms.ts";
import type { Driver, Terminal } from "../place.ts";
import { said } from "../../support/ended.ts";
import { onHost } from "./terminals.ts";

export const manifests = "/etc/kubernetes/manifests";

/** For what kubelet or a controller does by itself. A new controller manager first waits for its lease of 90 s. */
export const eventually = <T>(read: () => T | Promise<T>): ReturnType<typeof expect.poll<T>> =>
  expect.poll(read, { timeout: 400_000, interval: 1_000 });

const timeout = 900_000;

export class StaticPods implements Driver {
  /** The operator's folder has the cluster file, once the cluster is adopted. */
  readonly words: readonly string[] = [];
  readonly members: readonly string[];
  /** A cluster of one node has only the first. */
  readonly nodes: readonly [LabHost, LabHost, LabHost];
  readonly lab: Lab;
  readonly operator: Operator;
  readonly #version: string;

  private constructor(lab: Lab, operator: Operator, version: string) {
    this.lab = lab;
    this.operator = operator;
    this.nodes = lab.hosts as [LabHost, LabHost, LabHost];
    this.members = lab.hosts.map(({ name }) => name);
    this.#version = version;
  }

  /** Nodes with the namespace shop, and an operator without a cluster file. */
  static async boot(nodes: 1 | 3 = 3, version = "3.5.30"): Promise<StaticPods> {
    const lab = await createKubeadmLab(version, nodes === 1 ? tutorialHosts.slice(0, 1) : undefined);
    const operator = await Operator.of(lab, { version });
    await rm(operator.file);
    const place = new StaticPods(lab, operator, version);
    await place.kubectl("create namespace shop");
    await place.kubectl("-n shop create deployment web --image=registry.example/pause:3.10.1 --replicas=0");
    return place;
  }

  static async adopted(): Promise<StaticPods> {
    const place = await StaticPods.boot();
    const ended = await place.quorate(["adopt", `root@${place.nodes[0].address}`, "--yes"]);
    expect(ended.code, said(ended)).toBe(0);
    return place;
  }

  remove(): Promise<void> {
    return this.lab.destroy();
  }

  quorate(args: readonly string[], options: ExecuteOptions = {}): Promise<Timed> {
    return this.operator.quorate(args, { timeout, ...options, env: { ...this.#env, ...options.env } });
  }

  start(...args: string[]): ChildProcess {
    return this.operator.start(args, this.#env);
  }

  /** Root's terminal on a node, with etcd's programs on the PATH. */
  terminalOn(node: LabHost): Promise<Terminal> {
    return onHost(node, this.#version);
  }

  /** The operator's machine needs an etcd to try a backup. */
  get #env(): Record<string, string> {
    return { PATH: `${etcdFolder(this.#version)}:${process.env["PATH"]}` };
  }

  dataOf(member: string): string {
    return staticPods.dataOf(this.lab.host(member));
  }

  /** kubelet starts the members again. */
  whileDown(members: readonly string[], work: () => void): Promise<void> {
    return staticPods.whileDown(
      members.map((member) => this.lab.host(member)),
      work,
    );
  }

  /** The files of kubeadm on each node. */
  async objects(): Promise<readonly string[]> {
    const script = "find /etc/kubernetes -type f -printf '%m %u:%g ' -exec sha256sum {} ';' | sort -k 4";
    const listed = this.nodes.map(async (node) => [node.name, ...(await node.must(script)).split("\n")]);
    return (await Promise.all(listed)).flat();
  }

  /** With the certificate that is on the member's node. */
  etcdctl(member: string, args: readonly string[], input = ""): Promise<Timed> {
    const { root, address } = this.lab.host(member);
    const pki = join(root, "etc/kubernetes/pki/etcd");
    const login = [
      `--cacert=${pki}/ca.crt`,
      `--cert=${pki}/healthcheck-client.crt`,
      `--key=${pki}/healthcheck-client.key`,
    ];
    const program = join(etcdFolder(this.#version), "etcdctl");
    return this.lab.run([program, ...login, `--endpoints=https://${address}:2379`, ...args], { input });
  }

  /** The output of etcdctl against this node's member, also if it fails. */
  async ask(node: LabHost, ...args: string[]): Promise<string> {
    return (await this.etcdctl(node.name, args)).stdout;
  }

  /** The names of the voters, as this node's member lists them. */
  async voters(node: LabHost = this.nodes[0]): Promise<string[]> {
    const lines = (await this.ask(node, "member", "list")).split("\n").filter((line) => line.endsWith("false"));
    return lines.map((line) => line.split(", ")[2] ?? "").toSorted();
  }

  async kubectl(words: string, node: LabHost = this.nodes[0]): Promise<string> {
    const ended = await kubectl(node, words);
    expect(ended.code, `kubectl ${words} on ${node.name}: ${said(ended)}`).toBe(0);
    return ended.stdout;
  }

  /** Creates a ConfigMap in the namespace shop. */
  async create(name: string, node?: LabHost): Promise<void> {
    await this.kubectl(`-n shop create configmap ${name}`, node);
  }

  /** Asks the API server of each node once for the ConfigMaps, without waiting: quorate has said that they are back. */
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
    await eventually(() => this.quorate(["plan"]).then(({ stdout }) => stdout)).toContain("Nothing to do");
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

export function untilLogged(node: LabHost, text: string): Promise<void> {
  const isLogged = `grep -rq '${text}' /var/log/pods/kube-system_etcd-*`;
  return slowlyUntil(`etcd to log "${text}"`, async () => (await node.exec(isLogged)).code === 0);
}
