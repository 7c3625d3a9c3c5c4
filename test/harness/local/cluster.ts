/** A cluster whose members are processes on this machine: its file, its members, and clients of it. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Member } from "../../../src/adapters/etcd/cluster.ts";
import { readSpecFile } from "../../../src/cluster-file/load.ts";
import { memberNamed, type Spec } from "../../../src/cluster-file/spec.ts";
import type { OpenOptions } from "../../../src/world/open-options.ts";
import { openWorld } from "../../../src/world/open.ts";
import type { World } from "../../../src/world/world.ts";
import { LocalOperator } from "../../cli/quorate.ts";
import { openClient, type EtcdClient, type TlsMaterial } from "../../etcd-client/client.ts";
import { execute, must } from "../../lab/execute.ts";
import { etcdFolder } from "../../support/etcd-binaries.ts";
import { freePorts } from "../../support/free-ports.ts";
import { argumentsOf, endProcesses, pidsWith } from "../../support/processes.ts";
import { until } from "../../support/until.ts";
import { clientOptions } from "../../workload/child.ts";
import type { WithFiles } from "../place.ts";
import { etcdField, fileOf, membersField, type Fields, type Ports, type Settings } from "./file.ts";

export interface Shape {
  /** By default "trial". */
  readonly name?: string;
  /** By default etcd-0 to etcd-2. */
  readonly members?: readonly string[];
  /** false: for a test that enables authentication itself, or gives root's certificate to a client of the gateway. */
  readonly hasAuth?: boolean;
}

export interface MemberRow {
  readonly member: string;
  readonly role: string;
  readonly memberId: string;
  readonly dbSize: string;
  readonly dbSizeInUse: string;
  readonly revision: string;
  readonly alarms: readonly string[];
}

export class LocalCluster extends LocalOperator implements WithFiles {
  readonly file = this.at("cluster.yaml");
  readonly version: string;
  readonly name: string;
  readonly names: readonly string[];
  readonly #hasAuth: boolean;
  readonly #ports = new Map<string, Ports>();
  #lasting: readonly Fields[] = [];

  constructor(version = "3.5.30", shape: Shape = {}) {
    super();
    this.version = version;
    this.name = shape.name ?? "trial";
    this.names = shape.members ?? ["etcd-0", "etcd-1", "etcd-2"];
    this.#hasAuth = shape.hasAuth ?? true;
  }

  /** Reserves the ports, and writes the file that `init` would. @param lasting fields that every later file has too */
  async prepare(lasting: Fields = {}): Promise<void> {
    for (const member of this.names) {
      const [client = 0, peer = 0] = await freePorts(2);
      this.#ports.set(member, { client, peer });
    }
    this.#lasting = [
      { name: this.name, hosts: "local" },
      membersField(this.#ports),
      etcdField(this.version),
      { auth: this.#hasAuth ? { enabled: true } : undefined },
      `release: { sources: [given], from: ${etcdFolder(this.version)} }`,
      lasting,
    ];
    this.writeFile();
  }

  /** Writes the file anew, with these fields. Those of an earlier call are gone. */
  writeFile(...fields: readonly Fields[]): void {
    writeFileSync(this.file, fileOf(...this.#lasting, ...fields));
  }

  async start(settings: Settings = {}): Promise<void> {
    await this.prepare(etcdField(this.version, settings));
    await this.must("up", "--yes");
  }

  portsOf(member: string): Ports {
    const ports = this.#ports.get(member);
    if (ports === undefined) throw new Error(`${member} has no ports`);
    return ports;
  }

  /** A path in quorate's records of the cluster. */
  record(...path: readonly string[]): string {
    return this.at(".quorate", this.name, ...path);
  }

  dataOf(member: string): string {
    return this.record("members", member, "data");
  }

  async spec(): Promise<Spec> {
    return (await readSpecFile(this.file, { cwd: this.folder, env: this.env })).spec;
  }

  /** Runs the work in this process, with quorate's modules and their client of the first member. */
  async inWorld<T>(
    work: (spec: Spec, world: World, first: Member) => Promise<T>,
    options: OpenOptions = {},
  ): Promise<T> {
    process.env["QUORATE_CACHE"] = this.env.QUORATE_CACHE;
    const spec = await this.spec();
    const world = await openWorld(spec, options);
    return work(spec, world, world.cluster.member(spec.members[0]?.client.url ?? "")).finally(() => world.close());
  }

  /** The rows of `quorate status`. */
  async members(): Promise<readonly MemberRow[]> {
    return (await this.json<{ members: readonly MemberRow[] }>("status")).members;
  }

  async nameOf(role: "leader" | "follower"): Promise<string> {
    const found = (await this.members()).find((member) => member.role === role);
    if (found === undefined) throw new Error(`there is no ${role}`);
    return found.member;
  }

  async makeLeader(member: string): Promise<void> {
    const listed = (await this.etcdctl("member", "list")).split("\n");
    const [id = ""] = listed.find((line) => line.includes(`, ${member}, `))?.split(",") ?? [];
    await until(async () => (await this.members()).find((row) => row.member === member)?.role === "follower");
    await this.etcdctl("move-leader", id);
    await until(async () => (await this.nameOf("leader")) === member);
  }

  /** @returns undefined when the member's etcd does not run */
  pidOf(member: string): number | undefined {
    return pidsWith(`--data-dir=${this.dataOf(member)}`).find((pid) => argumentsOf(pid)[0]?.endsWith("/etcd"));
  }

  /** @throws Error when one of them does not run */
  kill(...members: readonly string[]): Promise<void> {
    return endProcesses(members.map((member) => this.#runningPidOf(member)));
  }

  /** Stops etcd with SIGTERM. @throws Error when it does not run */
  stopMember(member: string): Promise<void> {
    return endProcesses([this.#runningPidOf(member)], "SIGTERM");
  }

  #runningPidOf(member: string): number {
    const pid = this.pidOf(member);
    if (pid === undefined) throw new Error(`${member} does not run`);
    return pid;
  }

  /** Those that run are killed. All stay down. */
  async whileDown(members: readonly string[], work: () => void): Promise<void> {
    await endProcesses(members.flatMap((member) => this.pidOf(member) ?? []));
    work();
  }

  /** As a host's supervisor would after a boot, without any check. */
  boot(...members: readonly string[]): Promise<void> {
    return this.inWorld(async (spec, world) => {
      for (const name of members) await world.host(name).act([{ do: "start", unit: memberNamed(spec, name).unit }]);
    });
  }

  /**
   * The words that run etcdctl with the variables of `quorate export etcdctl`.
   * @param variables replace those, by their names without `ETCDCTL_`
   */
  async etcdctlWords(args: readonly string[], variables: Readonly<Record<string, string>> = {}): Promise<string[]> {
    const script = `${await this.etcdctlVariables()}\nexec env "$@"`;
    const assignments = Object.entries(variables).map(([name, value]) => `ETCDCTL_${name}=${value}`);
    return ["sh", "-c", script, "sh", ...assignments, join(etcdFolder(this.version), "etcdctl"), ...args];
  }

  /** @returns what etcdctl has printed @throws Error with its refusal */
  async etcdctl(...args: readonly string[]): Promise<string> {
    return must(await this.etcdctlWords(args));
  }

  /** Repeats a command of etcdctl at one member until it works. */
  async etcdctlAt(member: string, ...args: readonly string[]): Promise<string> {
    const { url } = memberNamed(await this.spec(), member).client;
    const words = await this.etcdctlWords(["--command-timeout=2s", ...args], { ENDPOINTS: url });
    let printed = "";
    await until(async () => {
      const { code, stdout } = await execute(words);
      printed = stdout;
      return code === 0;
    });
    return printed;
  }

  /** quorate's own client certificate. */
  async identity(): Promise<TlsMaterial> {
    const { files } = clientOptions(await this.etcdctlVariables());
    if (files === undefined) throw new Error("the cluster has no TLS");
    const read = (path: string): string => readFileSync(path, "utf8");
    return { ca: read(files.ca), cert: read(files.cert), key: read(files.key) };
  }

  /** @param url by default that of the first member */
  async withClient<T>(work: (client: EtcdClient) => Promise<T>, url?: string): Promise<T> {
    const identity = await this.identity();
    const endpoint = url ?? clientOptions(await this.etcdctlVariables()).endpoints[0] ?? "";
    const client = openClient(endpoint, { tls: async () => identity, deadline: 60_000 });
    return work(client).finally(() => client.close());
  }
}
