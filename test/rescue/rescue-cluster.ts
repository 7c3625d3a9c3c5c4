/** Three local members that quorate has built, with the keys that were written to them. */
import { execFile } from "node:child_process";
import { copyFileSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { LocalOperator } from "../cli/quorate.ts";
import { said, type Ended } from "../support/ended.ts";
import { openClient, type EtcdClient } from "../etcd-client/client.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";
import { until } from "../support/until.ts";
import { clientOptions } from "../workload/child.ts";
import type { RescueCase } from "./cases.ts";
import type { MemberFiles } from "../harness/damage.ts";

const run = promisify(execFile);

export const login = "root:rescue";

export class RescueCluster extends LocalOperator {
  /** One "KEY VALUE" for each key whose write was acknowledged. */
  readonly written: string[] = [];
  /** The commands of quorate so far, with their output. */
  readonly transcript: string[] = [];
  readonly binaries: string;
  readonly #case: RescueCase;
  #ports: readonly number[] = [];
  #files: { readonly ca: string; readonly cert: string; readonly key: string } | undefined;
  #client: EtcdClient | undefined;

  constructor(one: RescueCase) {
    super();
    this.#case = one;
    this.binaries = etcdFolder(one.version);
  }

  override async quorate(...args: readonly string[]): Promise<Ended> {
    await this.#disconnect();
    const ended = await super.quorate(...args);
    this.transcript.push(`$ quorate ${args.join(" ")}\n${said(ended)}`);
    return ended;
  }

  /** Makes the cluster one of so many members. */
  async up(members: number): Promise<void> {
    const { version, snapshotCount, hasV2 } = this.#case;
    if (this.#ports.length === 0) this.#ports = await freePorts(6);
    const file = {
      name: "trial",
      hosts: "local",
      "allow-single": true,
      etcd: { version, settings: { "snapshot-count": snapshotCount, ...(hasV2 && { "enable-v2": true }) } },
      members: Object.fromEntries(
        this.#ports
          .slice(0, members)
          .map((port, index) => [`m${index}`, { client: { port }, peer: { port: this.#ports[index + 3] } }]),
      ),
      release: { sources: ["given"], from: this.binaries },
    };
    writeFileSync(join(this.folder, "cluster.yaml"), JSON.stringify(file, undefined, 2));
    await this.must("up", "--yes");
    this.#files ??= clientOptions((await this.must("export", "etcdctl")).stdout).files;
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

  async etcdctl(...args: readonly string[]): Promise<void> {
    await run(join(this.binaries, "etcdctl"), [...this.#flags(this.#url()), ...args]);
  }

  /** The keys of each member, as etcdctl reads them. */
  keysOfMembers(): Promise<string[][]> {
    const script = join(import.meta.dirname, "read-keys.sh");
    return Promise.all(
      [0, 1, 2].map(async (index) => {
        const { stdout } = await run(script, [this.binaries, ...this.#flags(this.#url(index))]);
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

  #url(index = [0, 1, 2].find((one) => this.#pidOf(one) !== undefined) ?? 0): string {
    return `https://127.0.0.1:${this.#ports[index]}`;
  }

  #home(index: number): string {
    return join(this.folder, ".quorate", "trial", "members", `m${index}`);
  }

  /** @returns undefined when the member does not run */
  #pidOf(index: number): number | undefined {
    try {
      const pid = Number.parseInt(readFileSync(join(this.#home(index), "state", "etcd.pid"), "utf8"), 10);
      return readFileSync(`/proc/${pid}/cmdline`, "utf8").includes(this.#home(index)) ? pid : undefined;
    } catch {
      return undefined;
    }
  }

  filesOf(index: number): MemberFiles {
    return { member: join(this.#home(index), "data", "member"), olderDatabase: join(this.folder, `older-${index}.db`) };
  }

  /** The members as by-hand.sh takes them. */
  get forScript(): string[] {
    return [0, 1, 2].map((index) =>
      [`m${index}`, join(this.#home(index), "data"), this.#ports[index], this.#url(index + 3)].join(","),
    );
  }

  /** Copies each database while its member is paused, which gives what a crash at that moment would leave. */
  async keepOlderDatabases(): Promise<void> {
    // etcd commits its database every 100 ms; the copy is valid without the last writes too.
    await sleep(150);
    for (const index of [0, 1, 2]) {
      const pid = this.#pidOf(index);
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
    for (const pid of indexes.flatMap((index) => this.#pidOf(index) ?? [])) process.kill(pid, signal);
    await until(() => indexes.every((index) => this.#pidOf(index) === undefined));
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
