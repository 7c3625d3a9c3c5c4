/** A local cluster whose databases a test can fill, fragment or damage. */
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { openClient, op, type EtcdClient } from "../etcd-client/client.ts";
import { LocalOperator } from "../cli/quorate.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { until } from "../support/until.ts";
import { databaseIn } from "../harness/harms.ts";
import type { WithFiles } from "../harness/place.ts";
import { clientOptions } from "../workload/child.ts";

export interface MemberRow {
  readonly member: string;
  readonly role: string;
  readonly memberId: string;
  readonly dbSize: string;
  readonly dbSizeInUse: string;
  readonly revision: string;
  readonly alarms: readonly string[];
}

export class DatabaseCluster extends LocalOperator implements WithFiles {
  readonly version: string;

  constructor(version: string) {
    super();
    this.version = version;
  }

  /** Starts three members. @param settings of etcd, written to the cluster file */
  async start(settings: Readonly<Record<string, string>> = {}): Promise<void> {
    await this.init(this.version);
    await this.#upWith(settings);
  }

  /** For a test that enables authentication itself, or gives root's certificate to a client of the HTTP gateway. */
  async startWithoutAuth(settings: Readonly<Record<string, string>> = {}): Promise<void> {
    await this.initWithoutAuth(this.version);
    await this.#upWith(settings);
  }

  async #upWith(settings: Readonly<Record<string, string>>): Promise<void> {
    const file = join(this.folder, "cluster.yaml");
    const lines = Object.entries(settings).map(([name, value]) => `    ${name}: ${value}\n`);
    const text = readFileSync(file, "utf8");
    const block = lines.length === 0 ? "" : `  settings:\n${lines.join("")}`;
    writeFileSync(file, text.replace(/^( {2}version: .*\n)/m, `$1${block}`));
    await this.must("up", "--yes");
  }

  async members(): Promise<readonly MemberRow[]> {
    return (await this.json<{ members: readonly MemberRow[] }>("status")).members;
  }

  async nameOf(role: "leader" | "follower"): Promise<string> {
    const found = (await this.members()).find((member) => member.role === role);
    if (found === undefined) throw new Error(`there is no ${role}`);
    return found.member;
  }

  /** Titles of the stages of the last run, in order. */
  async stages(): Promise<readonly string[]> {
    const { runs } = await this.json<{ runs: readonly { run: string }[] }>("log");
    const newest =
      runs
        .map(({ run }) => run)
        .sort()
        .at(-1) ?? "";
    const journal = readFileSync(join(this.folder, ".quorate", "trial", "runs", `${newest}.jsonl`), "utf8");
    return journal
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line) as { type: string; title?: string })
      .flatMap(({ type, title }) => (type === "stage-started" && title !== undefined ? [title] : []));
  }

  /** Runs etcdctl with the environment from `quorate export etcdctl`. */
  async etcdctl(...args: readonly string[]): Promise<string> {
    const script = `${await this.etcdctlVariables()}\nexec "$0" "$@"`;
    return execFileSync("sh", ["-c", script, join(etcdFolder(this.version), "etcdctl"), ...args], {
      encoding: "utf8",
      stdio: ["ignore", "pipe", "pipe"],
    });
  }

  /** Transfers leadership to this member. */
  async makeLeader(name: string): Promise<void> {
    const list = await this.etcdctl("member", "list");
    const id =
      list
        .split("\n")
        .find((line) => line.includes(`, ${name}, `))
        ?.split(",")[0] ?? "";
    await until(async () => (await this.members()).find(({ member }) => member === name)?.role === "follower");
    await this.etcdctl("move-leader", id);
    await until(async () => (await this.nameOf("leader")) === name);
  }

  /** Runs the work with a client of the first member. */
  async withClient<T>(work: (client: EtcdClient) => Promise<T>): Promise<T> {
    const { endpoints, files } = clientOptions(await this.etcdctlVariables());
    if (files === undefined) throw new Error("the cluster has no TLS");
    const read = (path: string): string => readFileSync(path, "utf8");
    const identity = { ca: read(files.ca), cert: read(files.cert), key: read(files.key) };
    const client = openClient(endpoints[0] ?? "", { tls: async () => identity, deadline: 60_000 });
    try {
      return await work(client);
    } finally {
      await client.close();
    }
  }

  /** Writes values of 8 KiB under this many keys, once per round. */
  fill(keys: number, rounds: number): Promise<void> {
    return this.withClient(async ({ kv }) => {
      for (let round = 0; round < rounds; round += 1) {
        for (let from = 0; from < keys; from += 16) {
          const value = Buffer.alloc(8192, `${round} ${from} `);
          const some = Array.from({ length: Math.min(16, keys - from) }, (_, index) => from + index);
          await kv.txn({ success: some.map((key) => op.put(`fill/${key}`, value)) });
        }
      }
    });
  }

  dataOf(member: string): string {
    return join(this.folder, ".quorate", "trial", "members", member, "data");
  }

  /** The processes that wait to end a drill's fault on this member. */
  awaitingUndo(member: string): number[] {
    const script = join(this.dataOf(member), "..", "state", "drill", "await");
    return readdirSync("/proc")
      .filter((name) => /^\d+$/.test(name) && argvOf(name).includes(script))
      .map(Number);
  }

  /** Stops etcd on this member. */
  async stopMember(member: string): Promise<void> {
    if ((await this.#end([member], "SIGTERM")) === 0) throw new Error(`${member} does not run`);
  }

  /** Those that run are killed. All stay down. */
  async whileDown(members: readonly string[], work: () => void): Promise<void> {
    await this.#end(members, "SIGKILL");
    work();
  }

  /** @returns how many processes have ended */
  async #end(members: readonly string[], signal: NodeJS.Signals): Promise<number> {
    const flags = members.map((member) => `--data-dir=${this.dataOf(member)}`);
    const isMember = (pid: string): boolean => argvOf(pid).some((word) => flags.includes(word));
    const pids = readdirSync("/proc").filter((name) => /^\d+$/.test(name) && isMember(name));
    for (const pid of pids) process.kill(Number(pid), signal);
    await until(() => !pids.some(isMember));
    return pids.length;
  }

  /** Replaces a value in the database file of a stopped member. Returns the number of replacements. */
  damage(member: string, from: string, to: string): number {
    const path = databaseIn(this.dataOf(member));
    const bytes = readFileSync(path);
    let changed = 0;
    for (let at = bytes.indexOf(from); at >= 0; at = bytes.indexOf(from, at + 1)) {
      bytes.write(to, at, "latin1");
      changed += 1;
    }
    writeFileSync(path, bytes);
    return changed;
  }
}

function argvOf(pid: string): string[] {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, "utf8").split("\0");
  } catch {
    return [];
  }
}
