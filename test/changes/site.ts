/** A cluster of processes on this machine. Tests edit its cluster file and apply it with the built quorate. */
import { mkdirSync, readdirSync, readFileSync, readlinkSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { openClient, type EtcdClient, type TlsMaterial } from "../etcd-client/client.ts";
import { startWorkload, type Workload } from "../workload/clients/workload.ts";
import { LocalOperator } from "../cli/quorate.ts";
import type { Ended } from "../support/ended.ts";
import { acceptingWeakRoles } from "../support/weak-roles.ts";
import { freePorts } from "../support/free-ports.ts";
import { until } from "../support/until.ts";
import { clientOptions } from "../workload/child.ts";
import { fillCache } from "./releases.ts";
import { plainOutput } from "../support/plain-output.ts";

/** Names of all members that a cluster file can have in these tests. */
export const names = ["m0", "m1", "m2", "m3", "m4"] as const;

export interface Wanted {
  readonly version: string;
  readonly members: readonly string[];
  /** Settings of etcd, by name. */
  readonly settings?: Readonly<Record<string, string>>;
  readonly accept?: readonly string[];
  /** Members that use their second pair of ports. */
  readonly moved?: readonly string[];
  /** Further lines of the file. */
  readonly more?: string;
}

/** Long timeouts, so that a busy machine does not cause elections. */
const slowElections = { "heartbeat-interval": "250ms", "election-timeout": "5s" };

export class ChangingSite extends LocalOperator {
  readonly cache = join(this.folder, "cache");
  override readonly env = { ...process.env, QUORATE_CACHE: this.cache, ...plainOutput };
  readonly #ports: readonly number[];
  #identity: TlsMaterial | undefined;
  wanted: Wanted;

  private constructor(ports: readonly number[], wanted: Wanted) {
    super();
    this.#ports = ports;
    this.wanted = wanted;
  }

  /** @param versions of etcd that are available to quorate */
  static async of(versions: readonly string[], wanted: Wanted): Promise<ChangingSite> {
    const site = new ChangingSite(await freePorts(names.length * 4), wanted);
    mkdirSync(site.cache, { recursive: true });
    fillCache(site.cache, versions);
    site.write({});
    return site;
  }

  /** Changes the cluster file. */
  write(edit: Partial<Wanted>): void {
    this.wanted = { ...this.wanted, ...edit };
    const { version, members, settings = {}, accept = [], moved = [], more = "" } = this.wanted;
    const lines = members.map((name) => {
      const [client, peer] = this.#pair(name, moved);
      return `  ${name}: { client: { port: ${client} }, peer: { port: ${peer} } }\n`;
    });
    const all = Object.entries({ ...slowElections, ...settings }).map(([name, value]) => `    ${name}: ${value}\n`);
    const etcd = `etcd:\n  version: ${version}\n  accept: [${accept.join(", ")}]\n  settings:\n${all.join("")}`;
    const odd = members.length % 2 === 1 ? "" : "allow-even: true\n";
    const text = `name: trial\nhosts: local\n${odd}${etcd}members:\n${lines.join("")}release: { sources: [cache] }\n${acceptingWeakRoles(more)}`;
    writeFileSync(join(this.folder, "cluster.yaml"), text);
  }

  up(...options: readonly string[]): Promise<Ended> {
    return this.must("up", "--yes", ...options);
  }

  /** Client URLs of the members in the file. */
  urls({ members, moved = [] }: Pick<Wanted, "members" | "moved"> = this.wanted): readonly string[] {
    return members.map((name) => `https://127.0.0.1:${this.#pair(name, moved)[0]}`);
  }

  #pair(name: string, moved: readonly string[]): readonly [client: number, peer: number] {
    const first = names.findIndex((one) => one === name) * 4 + (moved.includes(name) ? 2 : 0);
    return [this.#ports[first] ?? 0, this.#ports[first + 1] ?? 0];
  }

  /** The client certificate of quorate, which no change in these tests replaces. */
  async identity(): Promise<TlsMaterial> {
    if (this.#identity !== undefined) return this.#identity;
    const { files } = clientOptions(await this.etcdctlVariables());
    if (files === undefined) throw new Error("the cluster has no TLS");
    const [ca = "", cert = "", key = ""] = [files.ca, files.cert, files.key].map((path) => readFileSync(path, "utf8"));
    this.#identity = { ca, cert, key };
    return this.#identity;
  }

  async withClient<T>(url: string, work: (client: EtcdClient) => Promise<T>): Promise<T> {
    const identity = await this.identity();
    const client = openClient(url, { tls: async () => identity, deadline: 30_000 });
    try {
      return await work(client);
    } finally {
      await client.close();
    }
  }

  /** Writes through the first old or new address that accepts it. @throws the error of the last address */
  async put(key: string): Promise<void> {
    const { moved: _, ...unmoved } = this.wanted;
    const urls = [...new Set([...this.urls(), ...this.urls(unmoved)])];
    let last: unknown;
    for (const url of urls) {
      try {
        await this.withClient(url, ({ kv }) => kv.put(key, key));
        return;
      } catch (error) {
        last = error;
      }
    }
    throw last;
  }

  /** The member list: `m0` for a started voter, "unstarted" without a name, and " learns" added for a learner. */
  listed(): Promise<readonly string[]> {
    return this.withClient(this.urls()[0] ?? "", async ({ cluster }) => {
      const { members } = await cluster.list();
      return members
        .map(({ name, isLearner }) => `${name === "" ? "unstarted" : name}${isLearner ? " learns" : ""}`)
        .sort();
    });
  }

  /** Keys with a prefix, read from every member in the file. @throws Error when the members differ */
  async keys(prefix: string): Promise<readonly string[]> {
    const all = await Promise.all(
      this.urls().map((url) =>
        this.withClient(url, async ({ kv }) => {
          const { kvs } = await kv.range(prefix, { rangeEnd: prefixEndOf(prefix) });
          return kvs.map(({ key }) => Buffer.from(key).toString());
        }),
      ),
    );
    if (new Set(all.map((one) => one.join())).size > 1) throw new Error(`members differ: ${JSON.stringify(all)}`);
    return all[0] ?? [];
  }

  /**
   * Starts clients that use all members, including members that are added later.
   * @param as their certificate; that of quorate by default
   * @param prefix of their keys
   */
  async clients(as?: TlsMaterial, prefix?: string): Promise<Workload> {
    const identity = as ?? (await this.identity());
    const where = prefix === undefined ? {} : { prefix };
    const load = await startWorkload({ endpoints: () => this.urls(), tls: async () => identity, ...where });
    await until(() => load.acknowledged > 50, 60_000);
    return load;
  }

  /** The Raft term of the first member. */
  term(): Promise<bigint> {
    return this.withClient(this.urls()[0] ?? "", async ({ maintenance }) => (await maintenance.status()).raftTerm);
  }

  dataOf(member: string): string {
    return join(this.folder, ".quorate", "trial", "members", member, "data");
  }

  /** File names of the saved snapshots. */
  saved(): readonly string[] {
    return readdirSync(join(this.folder, ".quorate", "trial", "snapshots"));
  }

  /** The process of a member, from /proc; undefined when none runs. */
  process(member: string): { readonly pid: number; readonly argv: readonly string[] } | undefined {
    for (const pid of readdirSync("/proc").filter((name) => /^\d+$/.test(name))) {
      const argv = read(`/proc/${pid}/cmdline`).split("\0");
      if (argv.includes(`--data-dir=${this.dataOf(member)}`) && exeOf(pid)) return { pid: Number(pid), argv };
    }
    return undefined;
  }

  /** Kills the etcd process of a member and waits until it has ended. */
  async kill(member: string): Promise<void> {
    const found = this.process(member);
    if (found === undefined) throw new Error(`${member} does not run`);
    process.kill(found.pid, "SIGKILL");
    await until(() => this.process(member)?.pid !== found.pid);
  }

  override async leave(): Promise<void> {
    await this.quorate("stop", "--yes");
    for (const name of names) {
      const left = this.process(name);
      if (left !== undefined) process.kill(left.pid, "SIGKILL");
    }
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

const prefixEndOf = (prefix: string): string =>
  prefix.slice(0, -1) + String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1);

function read(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return ""; // The process has just ended.
  }
}

function exeOf(pid: string): boolean {
  try {
    return readlinkSync(`/proc/${pid}/exe`).endsWith("/etcd");
  } catch {
    return false;
  }
}
