/** Three local members that quorate has built, with the keys that were written to them. */
import { execFile } from "node:child_process";
import { copyFileSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import type { Ended } from "../support/ended.ts";
import { openClient, type EtcdClient } from "../etcd-client/client.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { until } from "../support/until.ts";
import { clientOptions } from "../workload/child.ts";
import type { RescueCase } from "./cases.ts";
import type { MemberFiles } from "../harness/damage.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { etcdField, membersField } from "../harness/local/file.ts";
import { endProcesses } from "../support/processes.ts";

const run = promisify(execFile);

export const login = "root:rescue";

export class RescueCluster extends LocalCluster {
  /** One "KEY VALUE" for each key whose write was acknowledged. */
  readonly written: string[] = [];
  readonly binaries: string;
  readonly #case: RescueCase;
  #files: { readonly ca: string; readonly cert: string; readonly key: string } | undefined;
  #client: EtcdClient | undefined;

  constructor(one: RescueCase) {
    super(one.version, { members: ["m0", "m1", "m2"], hasAuth: false });
    this.#case = one;
    this.binaries = etcdFolder(one.version);
  }

  override async quorate(...args: readonly string[]): Promise<Ended> {
    await this.#disconnect();
    return super.quorate(...args);
  }

  /** Makes the cluster one of so many members. */
  async up(members: number): Promise<void> {
    const { version, snapshotCount, hasV2 } = this.#case;
    const settings = { "snapshot-count": String(snapshotCount), ...(hasV2 && { "enable-v2": "true" }) };
    if (!existsSync(this.file)) await this.prepare(etcdField(version, settings));
    this.writeFile(membersField(this.names.slice(0, members).map((name) => [name, this.portsOf(name)])));
    await this.must("up", "--yes");
    this.#files ??= clientOptions(await this.etcdctlVariables()).files;
  }

  /** A client of a running member. */
  client(): EtcdClient {
    const read = (name: "ca" | "cert" | "key"): string => readFileSync(this.#files?.[name] ?? "", "utf8");
    const tls = async () => ({ ca: read("ca"), cert: read("cert"), key: read("key") });
    this.#client ??= openClient(this.#url(), { tls, deadline: 20_000 });
    return this.#client;
  }

  async memberId(): Promise<bigint> {
    return (await this.client().kv.range("/")).header?.memberId ?? 0n;
  }

  /** Writes new keys, and one more to the v2 store if there is one. A write is repeated during an election. */
  async write(count: number, lease = 0n): Promise<void> {
    for (let left = count; left > 0; left -= 1) {
      const { key, value } = this.#next();
      await until(() => succeeds(this.client().kv.put(key, value, { lease })));
      this.written.push(`${key} ${value}`);
    }
    if (!this.#case.hasV2) return;
    const { key, value } = this.#next();
    const tls = this.#tlsFlags().flatMap((flag) => flag.split("="));
    const put = ["--silent", "--fail", ...tls, "-XPUT", `${this.#url()}/v2/keys${key}`, "-d", `value=${value}`];
    await until(() => succeeds(run("curl", put)));
    this.written.push(`v2:${key} ${value}`);
  }

  #next(): { key: string; value: string } {
    const number = this.written.length;
    return { key: `/kept/${number}`, value: `value-${number}-${"x".repeat(number % 50)}` };
  }

  /** Asks a member that runs. */
  override async etcdctl(...args: readonly string[]): Promise<string> {
    return (await run(join(this.binaries, "etcdctl"), [...this.#flags(this.#url()), ...args])).stdout;
  }

  /** The keys of each member, as etcdctl reads them. */
  keysOfMembers(): Promise<string[][]> {
    const script = join(import.meta.dirname, "read-keys.sh");
    return Promise.all(
      this.names.map(async (name) => {
        const { stdout } = await run(script, [this.binaries, ...this.#flags(this.#url(name))]);
        return stdout.split("\n").filter((line) => line !== "");
      }),
    );
  }

  #flags(url: string): string[] {
    return [`--endpoints=${url}`, "--command-timeout=60s", "--dial-timeout=60s", ...this.#tlsFlags()];
  }

  #tlsFlags(): string[] {
    return [`--cacert=${this.#files?.ca}`, `--cert=${this.#files?.cert}`, `--key=${this.#files?.key}`];
  }

  #url(member = this.names.find((name) => this.pidOf(name) !== undefined) ?? "m0"): string {
    return `https://127.0.0.1:${this.portsOf(member).client}`;
  }

  filesOf(index: number): MemberFiles {
    return { member: join(this.dataOf(`m${index}`), "member"), olderDatabase: this.at(`older-${index}.db`) };
  }

  /** The members as by-hand.sh takes them. */
  get forScript(): string[] {
    return this.names.map((name) => {
      const { client, peer } = this.portsOf(name);
      return [name, this.dataOf(name), client, `https://127.0.0.1:${peer}`].join(",");
    });
  }

  /** Copies each database while its member is paused, which gives what a crash at that moment would leave. */
  async keepOlderDatabases(): Promise<void> {
    // etcd commits its database every 100 ms; the copy is valid without the last writes too.
    await sleep(150);
    for (const index of [0, 1, 2]) {
      const pid = this.pidOf(`m${index}`);
      if (pid === undefined) throw new Error(`m${index} does not run`);
      const { member, olderDatabase } = this.filesOf(index);
      process.kill(pid, "SIGSTOP");
      copyFileSync(join(member, "snap", "db"), olderDatabase);
      process.kill(pid, "SIGCONT");
    }
  }

  /** Ends those of these members that run. */
  async end(indexes: readonly number[], signal: NodeJS.Signals): Promise<void> {
    await this.#disconnect();
    await endProcesses(
      indexes.flatMap((index) => this.pidOf(`m${index}`) ?? []),
      signal,
    );
  }

  async #disconnect(): Promise<void> {
    await this.#client?.close();
    this.#client = undefined;
  }

  /** Ends all members, and frees their ports. */
  async close(): Promise<void> {
    if (existsSync(this.folder)) await this.end([0, 1, 2], "SIGKILL");
  }
}

const succeeds = (work: Promise<unknown>): Promise<boolean> =>
  work.then(
    () => true,
    () => false,
  );
