/** A cluster of processes on this machine. Tests edit its cluster file and apply it with the built quorate. */
import { mkdirSync, readdirSync } from "node:fs";
import type { EtcdClient, TlsMaterial } from "../etcd-client/client.ts";
import { startWorkload, type Workload } from "../workload/clients/workload.ts";
import type { Ended } from "../support/ended.ts";
import { freePorts } from "../support/free-ports.ts";
import { until } from "../support/until.ts";
import { fillCache } from "./releases.ts";
import { plainOutput } from "../support/plain-output.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { etcdField, membersField, type Ports } from "../harness/local/file.ts";
import { argumentsOf } from "../support/processes.ts";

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

export class ChangingSite extends LocalCluster {
  readonly cache = this.at("cache");
  override readonly env = { ...process.env, QUORATE_CACHE: this.cache, ...plainOutput };
  #movedPorts: readonly number[] = [];
  #identity: TlsMaterial | undefined;
  wanted: Wanted;

  private constructor(wanted: Wanted) {
    super(wanted.version, { members: names, hasAuth: false });
    this.wanted = wanted;
  }

  /** @param versions of etcd that are available to quorate */
  static async of(versions: readonly string[], wanted: Wanted): Promise<ChangingSite> {
    const site = new ChangingSite(wanted);
    site.#movedPorts = await freePorts(names.length * 2);
    await site.prepare("release: { sources: [cache] }");
    mkdirSync(site.cache, { recursive: true });
    fillCache(site.cache, versions);
    site.write({});
    return site;
  }

  /** Changes the cluster file. */
  write(edit: Partial<Wanted>): void {
    this.wanted = { ...this.wanted, ...edit };
    const { version, members, settings = {}, accept = [], moved = [], more = "" } = this.wanted;
    this.writeFile(
      `${etcdField(version, { ...slowElections, ...settings })}  accept: [${accept.join(", ")}]`,
      membersField(members.map((name) => [name, this.#portsOf(name, moved)])),
      members.length % 2 === 1 ? "" : "allow-even: true",
      more,
    );
  }

  up(...options: readonly string[]): Promise<Ended> {
    return this.must("up", "--yes", ...options);
  }

  /** Client URLs of the members in the file. */
  urls({ members, moved = [] }: Pick<Wanted, "members" | "moved"> = this.wanted): readonly string[] {
    return members.map((name) => `https://127.0.0.1:${this.#portsOf(name, moved).client}`);
  }

  #portsOf(name: string, moved: readonly string[]): Ports {
    if (!moved.includes(name)) return this.portsOf(name);
    const [client = 0, peer = 0] = this.#movedPorts.slice(2 * this.names.indexOf(name));
    return { client, peer };
  }

  /** No change in these tests replaces it, and an edit that is not applied yet must not be exported. */
  override async identity(): Promise<TlsMaterial> {
    return (this.#identity ??= await super.identity());
  }

  override withClient<T>(work: (client: EtcdClient) => Promise<T>, url = this.urls()[0]): Promise<T> {
    return super.withClient(work, url);
  }

  /** Writes through the first old or new address that accepts it. @throws the error of the last address */
  async put(key: string): Promise<void> {
    const { moved: _, ...unmoved } = this.wanted;
    const urls = [...new Set([...this.urls(), ...this.urls(unmoved)])];
    let last: unknown;
    for (const url of urls) {
      try {
        await this.withClient(({ kv }) => kv.put(key, key), url);
        return;
      } catch (error) {
        last = error;
      }
    }
    throw last;
  }

  /** The member list: `m0` for a started voter, "unstarted" without a name, and " learns" added for a learner. */
  listed(): Promise<readonly string[]> {
    return this.withClient(async ({ cluster }) => {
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
        this.withClient(async ({ kv }) => {
          const { kvs } = await kv.range(prefix, { rangeEnd: prefixEndOf(prefix) });
          return kvs.map(({ key }) => Buffer.from(key).toString());
        }, url),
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
    return this.withClient(async ({ maintenance }) => (await maintenance.status()).raftTerm);
  }

  /** File names of the saved snapshots. */
  saved(): readonly string[] {
    return readdirSync(this.record("snapshots"));
  }

  /** The arguments of a member's etcd; undefined when it does not run. */
  argumentsOf(member: string): readonly string[] | undefined {
    const pid = this.pidOf(member);
    return pid === undefined ? undefined : argumentsOf(pid);
  }
}

const prefixEndOf = (prefix: string): string =>
  prefix.slice(0, -1) + String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1);
