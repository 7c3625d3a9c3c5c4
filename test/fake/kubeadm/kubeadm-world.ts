/** Control-plane nodes as `kubeadm init` and `kubeadm join` leave them, and what their administrators do to them. */
import { clusterIdOf, memberIdOf } from "../../../src/adapters/etcd/identity.ts";
import { QuorateError } from "../../../src/base/errors/errors.ts";
import { readSpec } from "../../../src/cluster-file/load.ts";
import type { Spec } from "../../../src/cluster-file/spec.ts";
import type { Report } from "../../../src/engine/apply/apply.ts";
import { adoptMembers } from "../../../src/jobs/adopt/adopt-members.ts";
import { writeIdentity, placeOf } from "../fake-identity.ts";
import type { FakeSession } from "../fake-world.ts";
import { CountingWorld } from "../restoring.ts";
import { emptyDatabase, salvage } from "./etcd-files.ts";
import type { FakeKubelet } from "./fake-kubelet.ts";
import { controlPlaneManifest, controlPlanePrograms, etcdFlags, etcdManifest } from "./manifests.ts";
import { manifestFolder, pkiFolder } from "./manifests.ts";

const asRoot = { mode: "0600", owner: "root", group: "root" };
/** Milliseconds between two commands of an administrator. */
const pauseMs = 60_000;

const certificateNames: Readonly<Record<string, string>> = {
  "ca.pem": "ca.crt",
  "server.pem": "server.crt",
  "server-key.pem": "server.key",
  "peer.pem": "peer.crt",
  "peer-key.pem": "peer.key",
};

/** Nodes a, b, c … with addresses 10.64.3.7, 10.64.3.8 and so on. */
export function kubeadmSpec(count = 3): Spec {
  const members = ["a", "b", "c", "d", "e"].slice(0, count).map((name, index) => `  ${name}: 10.64.3.${7 + index}\n`);
  const text = `name: kubernetes\nhosts: kubeadm\nmembers:\n${members.join("")}`;
  return readSpec(text, { file: "cluster.yaml", cwd: "/home/me", env: {}, user: "me", group: "me" }).spec;
}

export class KubeadmWorld extends CountingWorld {
  override session(...given: Parameters<CountingWorld["session"]>): FakeSession {
    const { cluster, ...rest } = super.session(...given);
    const member: typeof cluster.member = (url) => {
      const api = cluster.member(url);
      return { ...api, hashKv: (...asked) => api.hashKv(...asked).then(() => emptyDatabase.hash) };
    };
    const backups = (): Promise<never> => Promise.reject(new QuorateError("E_VAULT", "the fake world has no vaults"));
    return { ...rest, salvage, backups, cluster: { ...cluster, member } };
  }

  kubelet(name: string): FakeKubelet {
    const { kubelet } = this.machine(name);
    if (kubelet === undefined) throw new Error(`${name} is no node`);
    return kubelet;
  }

  /** Lets kubelet and etcd do what they do by themselves. */
  async wait(): Promise<void> {
    for (let waited = 0; waited < pauseMs; waited += pauseMs / 4) {
      this.etcd.settle();
      await this.clock.sleep(pauseMs / 4);
    }
    this.etcd.settle();
  }

  /** The cluster's ID comes from the first node alone. */
  async setUp(): Promise<void> {
    const { members } = this.spec;
    const { authority } = this.operator;
    authority.serve(this.spec);
    await authority.client();
    const voters = members.map(({ name, peer }, index) => {
      return { name, peerUrl: peer.url, id: memberIdOf([peer.url], index === 0 ? "etcd-cluster" : "joined") };
    });
    const clusterId = clusterIdOf(voters.slice(0, 1).map(({ id }) => id));
    for (const [index, member] of members.entries()) {
      const { files } = this.machine(member.name);
      files.makeFolder(pkiFolder, "0755", "root", "root");
      for (const file of (await authority.issue(member.name)).files)
        files.write(`${pkiFolder}/${certificateNames[file.name]}`, await file.bytes(), asRoot);
      files.makeFolder(member.paths.data, "0700", "root", "root");
      writeIdentity(files, placeOf(member), { clusterId, memberId: voters[index]?.id ?? "", voters }, asRoot);
      files.write(member.paths.unit, etcdManifest(etcdFlags(member, members.slice(0, index))), asRoot);
      for (const program of controlPlanePrograms)
        files.write(`${manifestFolder}/${program}.yaml`, controlPlaneManifest(program), asRoot);
      await this.wait();
    }
  }

  async adopt(): Promise<Report | undefined> {
    const session = this.session();
    const request = { command: "quorate adopt", file: "", consent: async () => undefined };
    const { report } = await adoptMembers(this.spec, session, request).finally(() => session.close());
    await this.wait();
    return report;
  }

  /** `kubeadm upgrade node`: afterwards the manifest names only its own member. */
  async upgrade(name: string, version?: string, moreFlags: readonly string[] = []): Promise<void> {
    const { files, member, supervisor } = this.machine(name);
    files.write(member.paths.unit, etcdManifest([...etcdFlags(member), ...moreFlags], version), asRoot);
    supervisor.die();
    await this.wait();
  }

  /** `kubeadm reset` that could not remove the member. */
  async reset(name: string): Promise<void> {
    const machine = this.machine(name);
    for (const file of machine.files.names(manifestFolder)) machine.files.remove(`${manifestFolder}/${file}`);
    machine.files.remove(pkiFolder);
    machine.loseData();
    await this.wait();
  }

  async loseData(...names: readonly string[]): Promise<void> {
    for (const name of names) this.machine(name).loseData();
    await this.wait();
  }

  async rebootAll(): Promise<void> {
    for (const machine of this.machines) machine.powerOff();
    for (const machine of this.machines) machine.powerOn();
    await this.wait();
  }
}

/** Nodes that quorate has adopted. */
export async function adoptedNodes(count = 3): Promise<KubeadmWorld> {
  const world = new KubeadmWorld(kubeadmSpec(count));
  await world.setUp();
  const report = await world.adopt();
  if (report?.outcome !== "done") throw new Error(`the nodes were not adopted: ${JSON.stringify(report)}`);
  return world;
}
