/** The members of a case are the pods of a StatefulSet in a namespace of their own. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { exitsIn, onNode, type ContainerStatus, type PodsLab } from "../../harness/drivers/pods.ts";
import { until } from "../../lab/execute.ts";
import { seenFromHere } from "../../lab/fault-places.ts";
import { quoted } from "../../harness/drivers/containers.ts";
import { membersOf, type RepairCase } from "../case.ts";
import type { CertificatesFor } from "../certificates.ts";
import { certificateNamesOf, type Bootstrap, type Layout } from "../settings.ts";
import type { Shell, Site } from "../site.ts";
import { etcdctlOn } from "./etcdctl.ts";
import { diskLabelOf, domainOf, podsLayout, statefulSetOf, surroundingsOf, volumeOf } from "./manifests.ts";
import { shellWithKubectl } from "./shells.ts";

interface Pod {
  readonly metadata: { readonly name: string };
  readonly status: { readonly containerStatuses?: readonly ContainerStatus[] };
}

interface OwnersObject {
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly uid: string };
  readonly spec?: object;
  readonly data?: object;
}

const startMs = 240_000;
/** Each reading of the pods starts kubectl, so all that wait share one for so many milliseconds. */
const readingMs = 1_500;

export class PodsSite implements Site {
  readonly members: readonly string[];
  readonly layout: Layout;
  readonly shell: Shell;
  readonly etcdctl: Site["etcdctl"];
  readonly #certificates: string;
  /** So many exits of each member's pod are from before the site last started it. */
  readonly #earlierExits = new Map<string, number>();
  readonly #lost = new Set<string>();
  #reading: Promise<readonly Pod[]> | undefined;
  #isDefined = false;
  private readonly node: PodsLab;
  private readonly namespace: string;
  private readonly one: RepairCase;
  private readonly certificatesFor: CertificatesFor;

  constructor(node: PodsLab, namespace: string, one: RepairCase, build: string, certificatesFor: CertificatesFor) {
    this.node = node;
    this.namespace = namespace;
    this.one = one;
    this.certificatesFor = certificatesFor;
    this.members = membersOf(one);
    this.layout = podsLayout(one, namespace);
    this.shell = shellWithKubectl(node, namespace, one.version, build);
    // A peer compares a wildcard with the reverse lookup of the caller, which gives the long name.
    const layouts = [this.layout, podsLayout({ names: "long" }, namespace)];
    const certificates = certificatesFor([
      ...new Set(layouts.flatMap((at) => certificateNamesOf(one, at, this.members))),
    ]);
    const names = join(node.lab.folder, `${namespace}.resolv.conf`);
    writeFileSync(names, `nameserver 10.96.0.10\nsearch ${domainOf(namespace)}\noptions ndots:2\n`);
    this.etcdctl = etcdctlOn(node.host, one, this.layout, { certificates, names, replaces: "/etc/resolv.conf" });
    this.#certificates = certificates;
  }

  async prepare(): Promise<void> {
    const read = (name: string): [string, string] => [name, readFileSync(join(this.#certificates, name), "utf8")];
    await this.#addDisks(this.members);
    const files = Object.fromEntries(readdirSync(this.#certificates).map(read));
    if (this.one.certified === "service") {
      const directory = this.certificatesFor(["DNS:kv", "DNS:localhost", "IP:127.0.0.1"]);
      for (const kind of ["crt", "key"])
        files[`service.${kind}`] = readFileSync(join(directory, `tls.${kind}`), "utf8");
    }
    await this.#apply(surroundingsOf(this.one, this.namespace, files));
  }

  async define(members: readonly string[], bootstrap: Bootstrap): Promise<void> {
    await this.#apply([statefulSetOf(this.one, this.layout, bootstrap)]);
    if (this.#isDefined) await this.#deletePods(members);
    this.#isDefined = true;
    await this.#untilStarted(members);
  }

  dataOf(member: string): string {
    return seenFromHere(this.node.host, volumeOf(this.namespace, member));
  }

  /** kubelet cannot be told to wait, so the processes are frozen during the work, and then killed. */
  async whileDown(members: readonly string[], work: () => void): Promise<void> {
    const frozen = await Promise.all(members.map((member) => this.#freeze(member)));
    work();
    const exits = await Promise.all(members.map(async (member) => exitsIn(await this.#statusOf(member))));
    // A pod that has crashed before would wait for its back-off, so a new one takes its place.
    if (frozen.includes("") || exits.some((count) => count > 0)) await this.#deletePods(members);
    else {
      for (const member of members) this.#earlierExits.set(member, 1);
      await this.node.host.must(`kill -KILL ${frozen.join(" ")}`);
    }
    await this.#untilStarted(members);
  }

  async hasExited(member: string): Promise<boolean> {
    return exitsIn(await this.#statusOf(member)) > (this.#earlierExits.get(member) ?? 0);
  }

  async loseHosts(members: readonly string[]): Promise<void> {
    await this.#kubectl(["label", "nodes", "--all", ...members.map((one) => `${diskLabelOf(this.namespace, one)}-`)]);
    await this.#deletePods(members);
    await this.node.host.must(`rm -r ${quoted(members.map((member) => volumeOf(this.namespace, member)))}`);
    for (const member of members) this.#lost.add(member);
  }

  async replaceHosts(members: readonly string[]): Promise<void> {
    await this.#addDisks(members);
    for (const member of members) this.#lost.delete(member);
    await this.#untilStarted(members);
  }

  /** The pods are deleted at once, and their StatefulSet makes new ones from its template. */
  restartAll(): Promise<void> {
    return this.#deletePods(this.members.filter((member) => !this.#lost.has(member)));
  }

  async ownersFiles(): Promise<Readonly<Record<string, string>>> {
    const objects = await this.#list<OwnersObject>("statefulsets,services,secrets,persistentvolumeclaims");
    return Object.fromEntries(
      objects.map(({ kind, metadata, spec, data }) => [
        `${kind} ${metadata.name}`,
        JSON.stringify([metadata.uid, spec, data]),
      ]),
    );
  }

  logOf(member: string): Promise<string> {
    return this.node.host.must(`cat /var/log/pods/${this.namespace}_${member}_*/etcd/* | tail -n 400 | cut -c 1-700`);
  }

  describeAccess(): string {
    return `nsenter -t ${this.node.host.init} -m -u -i -n -p -r -w ${onNode.join(" ")} -n ${this.namespace} get pods`;
  }

  /** The namespace stays, since its deletion keeps the control plane busy. */
  async remove(): Promise<void> {
    await this.#kubectl(["delete", "statefulsets,pods", "--all", "--now"]);
    await this.node.host.must(`rm -rf ${quoted(this.members.map((member) => volumeOf(this.namespace, member)))}`);
  }

  async #addDisks(members: readonly string[]): Promise<void> {
    await this.node.host.must(`mkdir -p -m 700 ${quoted(members.map((member) => volumeOf(this.namespace, member)))}`);
    await this.#kubectl([
      "label",
      "nodes",
      "--all",
      ...members.map((one) => `${diskLabelOf(this.namespace, one)}=yes`),
    ]);
  }

  /** @returns the IDs of etcd and of its start script on the member's volume, or "" if there are none */
  #freeze(member: string): Promise<string> {
    return this.node.host.must(`for pid in $(pgrep -x 'etcd|sh'); do
      [ /proc/$pid/root${this.layout.dataDirectory} -ef ${volumeOf(this.namespace, member)} ] || continue
      if kill -STOP $pid; then printf '%s ' $pid; fi
    done`);
  }

  async #deletePods(members: readonly string[]): Promise<void> {
    await this.#kubectl(["delete", "pods", ...members, "--now", "--ignore-not-found"]);
    for (const member of members) this.#earlierExits.delete(member);
  }

  async #untilStarted(members: readonly string[]): Promise<void> {
    const hasStarted = async (member: string): Promise<boolean> => {
      const status = await this.#statusOf(member);
      const starts = exitsIn(status) + (status !== undefined && "running" in status.state ? 1 : 0);
      return starts > (this.#earlierExits.get(member) ?? 0);
    };
    await Promise.all(members.map((member) => until(`the start of ${member}`, startMs, () => hasStarted(member))));
  }

  async #statusOf(member: string): Promise<ContainerStatus | undefined> {
    this.#reading ??= pause(readingMs)
      .then(() => this.#list<Pod>("pods"))
      .finally(() => (this.#reading = undefined));
    return (await this.#reading).find(({ metadata }) => metadata.name === member)?.status.containerStatuses?.[0];
  }

  async #list<Item>(kinds: string): Promise<readonly Item[]> {
    return (JSON.parse(await this.#kubectl(["get", kinds, "--output=json"])) as { items: Item[] }).items;
  }

  async #apply(items: readonly object[]): Promise<void> {
    const list = JSON.stringify({ apiVersion: "v1", kind: "List", items });
    await this.#kubectl(["apply", "--server-side", "--validate=false", "--filename=-"], list);
  }

  #kubectl(args: readonly string[], input = ""): Promise<string> {
    return this.node.host.must(quoted([...onNode, "--namespace", this.namespace, ...args]), {
      input,
      timeout: startMs,
    });
  }
}
