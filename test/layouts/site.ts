/** The lab of one case: its hosts, the cluster file, the balancers and the owner's files. */
import { spawn, type ChildProcess } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parse, stringify } from "yaml";
import { labFolder } from "../lab/folders.ts";
import type { LabHost } from "../lab/host.ts";
import { createLab, type Lab } from "../lab/lab.ts";
import { inside, namespaceOf } from "../lab/network.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { plainOutput } from "../support/plain-output.ts";
import type { ClientLayout, Endpoints, Layout, LayoutCase, Program } from "./layout.ts";
import { apiServerDefinition, flannelDefinition, type Definition, type Files } from "./owners-files.ts";

export const etcdVersion = "3.5.30";
/** The operator's machine, on which the balancer runs. */
const balancerAddress = "10.64.3.1";
const localBalancerPort = 12_379;

export interface Client {
  /** As quorate names it, such as "flannel on h1". */
  readonly name: string;
  readonly program: Program;
  readonly host: LabHost;
  readonly layout: ClientLayout;
  readonly definition: Definition;
}

export interface Subject {
  /** The directory of the quorate that is judged. */
  readonly build: string;
  /** A layer of the hosts' disks with the clients' programs. */
  readonly programs: string;
}

const apiServerHosts = ({ hosts, apiServers }: Layout): string[] =>
  (hosts === "stacked" ? ["h1", "h2"] : ["cp1", "cp2"]).slice(0, apiServers);

export class Site {
  readonly folder: string;
  readonly clients: readonly Client[];
  /** The host of flannel and Docker. It also has an API server. */
  readonly node: LabHost;
  members: readonly string[] = ["h1", "h2", "h3"];
  ports = { client: 2379, peer: 2380 };
  /** What the owner and the operator have written, by the files' paths on this machine. */
  readonly ownersFiles = new Map<string, string>();
  readonly #children: ChildProcess[] = [];
  readonly lab: Lab;
  readonly layout: Layout;
  private readonly build: string;

  private constructor(lab: Lab, layout: Layout, build: string) {
    this.lab = lab;
    this.layout = layout;
    this.build = build;
    this.folder = mkdtempSync(join(lab.folder, "cluster-"));
    const hosts = apiServerHosts(layout).map((name) => lab.host(name));
    this.node = hosts[0]!;
    const apiServers = hosts.map((host): Client => ({
      name: `kube-apiserver on ${host[layout.listedBy]}`,
      program: "kube-apiserver",
      host,
      layout: layout.apiServer,
      definition: apiServerDefinition(layout, this.#endpoints(layout.apiServer.endpoints, host), host.address),
    }));
    const flannel: Client = {
      name: `flannel on ${this.node[layout.listedBy]}`,
      program: "flanneld",
      host: this.node,
      layout: layout.flannel,
      definition: flannelDefinition(layout, this.#endpoints(layout.flannel.endpoints, this.node)),
    };
    this.clients = [...apiServers, flannel];
  }

  /** The hosts are still off. */
  static async of({ layout, operations }: LayoutCase, { build, programs }: Subject): Promise<Site> {
    const names = new Set([
      "h1",
      "h2",
      "h3",
      ...(operations.includes("move") ? ["h4"] : []),
      ...apiServerHosts(layout),
    ]);
    const lab = await createLab({
      hosts: [...names].map((name, at) => ({ name, address: `10.64.3.${11 + at}` })),
      containers: layout.hasContainer,
      // The layouts draw the clients' hosts, so they meet both versions of systemd.
      hasDebian13: (host) => !layout.hasContainer && [...names].indexOf(host) % 2 === 0,
      resolves: true,
      quickSsh: true,
      startsOff: true,
      disks: () => programs,
    });
    return new Site(lab, layout, build);
  }

  get apiServers(): Client[] {
    return this.clients.filter(({ program }) => program === "kube-apiserver");
  }

  get flannel(): Client {
    return this.clients.at(-1)!;
  }

  get memberUrls(): string[] {
    return this.members.map((name) => `https://${this.lab.host(name).address}:${this.ports.client}`);
  }

  #endpoints(kind: Endpoints, host: LabHost): string[] {
    const urls = (names: readonly string[], port = 2379): string[] => names.map((name) => `https://${name}:${port}`);
    return {
      addresses: this.memberUrls,
      names: urls(this.members),
      balancer: urls([balancerAddress]),
      "local-balancer": urls(["127.0.0.1"], localBalancerPort),
      loopback: urls(["127.0.0.1"]),
      localhost: urls(["localhost"]),
      "own-address": urls([host.address]),
    }[kind];
  }

  /** @returns nothing for a client that dials members */
  balancerOf({ layout, host }: Client): string | undefined {
    return layout.endpoints.endsWith("balancer") ? this.#endpoints(layout.endpoints, host)[0] : undefined;
  }

  async boot(): Promise<void> {
    const engines = ["docker.service", "docker.socket", "containerd.service"];
    for (const host of this.lab.hosts) {
      writeFileSync(join(host.root, "etc/resolv.conf"), "nameserver 127.0.0.1\n");
      if (!this.layout.hasContainer || host === this.node) continue;
      for (const unit of engines) symlinkSync("/dev/null", join(host.root, "etc/systemd/system", unit));
    }
    await Promise.all(this.lab.hosts.map((host) => host.boot()));
  }

  install(host: LabHost, files: Files): void {
    for (const [path, text] of Object.entries(files)) {
      const here = join(host.root, path);
      mkdirSync(dirname(here), { recursive: true });
      writeFileSync(here, text, { mode: text.startsWith("#!") ? 0o755 : 0o644 });
      this.ownersFiles.set(here, text);
    }
  }

  writeClusterFile(listed: readonly Client[] = this.clients): void {
    const hostsOf = (wanted: Program): string[] =>
      listed.filter(({ program }) => program === wanted).map(({ host }) => host[this.layout.listedBy]);
    const kinds = { "kube-apiserver": hostsOf("kube-apiserver"), flannel: hostsOf("flanneld") };
    const entries = Object.entries(kinds).flatMap(([kind, hosts]) => (hosts.length > 0 ? [[kind, { hosts }]] : []));
    const uses = (kind: Endpoints): boolean => this.clients.some(({ layout }) => layout.endpoints === kind);
    const sans = [...(uses("names") ? ["h1", "h2", "h3", "h4"] : []), ...(uses("balancer") ? [balancerAddress] : [])];
    const path = join(this.folder, "cluster.yaml");
    const file = {
      name: "lab",
      etcd: { version: etcdVersion },
      members: this.members.map((name) => ({
        name,
        address: this.lab.host(name).address,
        client: { port: this.ports.client },
        peer: { port: this.ports.peer },
      })),
      ssh: { user: "root" },
      release: { sources: ["given"], from: etcdFolder(etcdVersion) },
      auth: this.#auth(path),
      ...(sans.length > 0 && { tls: { sans } }),
      ...(this.layout.flannel.form === "delivered" && { consumers: { "flannel-prefix": this.layout.prefix } }),
      ...(entries.length > 0 && { clients: Object.fromEntries(entries) }),
    };
    writeFileSync(path, stringify(file));
  }

  /** The owner writes the users of their own certificates. Those of the delivered ones are left to quorate. */
  #auth(path: string): unknown {
    if (existsSync(path)) return (parse(readFileSync(path, "utf8")) as { auth: unknown }).auth;
    return {
      "accept-weak-roles": true,
      roles: { network: [`readwrite ${this.layout.prefix}/*`] },
      users: {
        "kube-apiserver": { roles: ["root"], certificate: true },
        flanneld: { roles: ["network"], certificate: true },
      },
    };
  }

  startBalancers(): void {
    this.updateBalancers();
    const hostsWith = (kind: Endpoints): Set<LabHost> =>
      new Set(this.clients.filter(({ layout }) => layout.endpoints === kind).map(({ host }) => host));
    const targets = join(this.folder, "targets.json");
    if (hostsWith("balancer").size > 0) this.startScript("balancer.mjs", [balancerAddress, "2379", targets]);
    for (const host of hostsWith("local-balancer"))
      this.startScript("balancer.mjs", ["127.0.0.1", String(localBalancerPort), targets], host);
  }

  /** The balancers get the members of the cluster file. */
  updateBalancers(): void {
    const targets = this.members.map((name) => ({ host: this.lab.host(name).address, port: this.ports.client }));
    writeFileSync(join(this.folder, "targets.new"), JSON.stringify(targets));
    renameSync(join(this.folder, "targets.new"), join(this.folder, "targets.json"));
  }

  /** Runs a script of this directory in the network of a host, or else of the operator. */
  startScript(script: string, words: readonly string[], host?: LabHost): ChildProcess {
    const network = host === undefined ? this.lab.name : namespaceOf(this.lab.name, host.name);
    const [command = "", ...rest] = inside(network, [process.execPath, join(import.meta.dirname, script), ...words]);
    return this.#own(spawn(command, rest, { stdio: ["pipe", "pipe", "inherit"] }));
  }

  startQuorate(words: readonly string[]): ChildProcess {
    const env = {
      QUORATE_CACHE: join(labFolder, "quorate-cache"),
      ...plainOutput,
    };
    const argv = [process.execPath, join(this.build, "dist", "cli", "main.js"), ...words];
    return this.#own(this.lab.start(argv, { cwd: this.folder, env }));
  }

  #own(child: ChildProcess): ChildProcess {
    this.#children.push(child);
    return child;
  }

  describeAccess(): string {
    const ssh = `ssh -F ${this.lab.env["QUORATE_SSH_CONFIG"]} ${this.node.name}`;
    return `The cluster file is in ${this.folder}. To log in: ${inside(this.lab.name, [ssh]).join(" ")}`;
  }

  async destroy(): Promise<void> {
    for (const child of this.#children) child.kill("SIGKILL");
    await this.lab.destroy();
  }
}
