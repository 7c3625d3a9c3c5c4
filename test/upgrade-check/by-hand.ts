/** A cluster of plain processes, whose owner edits its settings and upgrades it without quorate. */
import { spawn } from "node:child_process";
import { closeSync, cpSync, mkdtempSync, openSync, readFileSync, rmSync, writeSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { onTestFinished } from "vitest";
import { execute } from "../lab/execute.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";
import { httpStatus } from "../support/http-status.ts";
import { until } from "../support/until.ts";

/** Waits with pauses, since each check starts a process or opens a connection. */
const eventually = (condition: () => Promise<boolean>) => until(async () => (await condition()) || pause(100, false));

type Settings = Record<string, string>;

export interface Start {
  readonly version: string;
  readonly size?: number;
  readonly flags?: Settings;
  readonly variables?: Settings;
  /** Changes the members before their first start. */
  prepare?(cluster: HandCluster): void;
}

export class HandMember {
  pid: number | undefined;
  #ended: Promise<unknown> = Promise.resolve();
  readonly name: string;
  readonly folder: string;
  version: string;
  readonly flags: Settings;
  readonly variables: Settings;

  constructor(name: string, folder: string, version: string, flags: Settings, variables: Settings) {
    this.name = name;
    this.folder = folder;
    this.version = version;
    this.flags = flags;
    this.variables = variables;
  }

  get url() {
    return this.flags["listen-client-urls"] ?? "";
  }

  get httpUrl() {
    return this.flags["listen-client-http-urls"] ?? this.url;
  }

  get data() {
    return this.flags["data-dir"] ?? "";
  }

  start() {
    const log = openSync(join(this.folder, `${this.name}.log`), "w");
    const args = Object.entries(this.flags).map(([name, value]) => `--${name}=${value}`);
    const child = spawn(join(etcdFolder(this.version), "etcd"), args, {
      stdio: ["ignore", log, log],
      env: this.variables,
    });
    closeSync(log);
    this.pid = child.pid;
    this.#ended = new Promise((resolve) => child.once("exit", resolve)).then(() => (this.pid = undefined));
  }

  async stop(signal: NodeJS.Signals = "SIGTERM") {
    if (this.pid !== undefined) process.kill(this.pid, signal);
    await this.#ended;
  }

  /** @returns false when it has exited, or TLS keeps it from its peers. /health would be a request of the v2 API. */
  async serves() {
    const hasFailed = () => this.pid === undefined || this.isShutOut();
    await eventually(async () => hasFailed() || (await httpStatus(`${this.httpUrl}/version`, undefined)) === 200);
    return !hasFailed();
  }

  private isShutOut() {
    const log = readFileSync(join(this.folder, `${this.name}.log`), "utf8");
    return log.includes("failed to publish local member") && log.split("rejected connection").length > 20;
  }

  log() {
    return readFileSync(join(this.folder, `${this.name}.log`), "utf8").slice(-1_500);
  }
}

export class HandCluster {
  readonly folder = mkdtempSync(join(tmpdir(), "by-hand-"));
  members: HandMember[] = [];
  private readonly begun: Start;

  constructor(begun: Start) {
    this.begun = begun;
  }

  static async start(start: Start) {
    const cluster = new HandCluster(start);
    onTestFinished(async () => {
      await cluster.stop("SIGKILL");
      rmSync(cluster.folder, { recursive: true, force: true });
    });
    for (let count = 0; count < (start.size ?? 1); count += 1) await cluster.newMember();
    start.prepare?.(cluster);
    for (const member of cluster.members) member.flags["initial-cluster"] = cluster.initialCluster();
    await cluster.startAll();
    return cluster;
  }

  get first() {
    return this.members[0] as HandMember;
  }

  initialCluster() {
    return this.members.map(({ name, flags }) => `${name}=${flags["initial-advertise-peer-urls"]}`).join(",");
  }

  async newMember() {
    const name = `m${this.members.length + 1}`;
    const [client = "", peer = ""] = (await freePorts(2)).map((port) => `http://127.0.0.1:${port}`);
    const flags = {
      name,
      "data-dir": join(this.folder, name),
      "listen-client-urls": client,
      "advertise-client-urls": client,
      "listen-peer-urls": peer,
      "initial-advertise-peer-urls": peer,
      "heartbeat-interval": "50",
      "election-timeout": "500",
      ...this.begun.flags,
    };
    const version = this.members[0]?.version ?? this.begun.version;
    const member = new HandMember(name, this.folder, version, flags, { ...this.begun.variables });
    this.members.push(member);
    return member;
  }

  /** @returns its ID */
  async addLearner() {
    const member = await this.newMember();
    Object.assign(member.flags, { "initial-cluster": this.initialCluster(), "initial-cluster-state": "existing" });
    await this.insist("member", "add", member.name, "--learner", `--peer-urls=${member.flags["listen-peer-urls"]}`);
    member.start();
    await member.serves();
    await eventually(async () => (await this.memberList()).some((line) => line.includes(` ${member.name},`)));
    return (await this.memberList()).find((line) => line.includes(` ${member.name},`))?.split(",")[0] ?? "";
  }

  async startAll() {
    for (const member of this.members) member.start();
    for (const member of this.members) if (!(await member.serves())) throw new Error(member.log());
  }

  async stop(signal?: NodeJS.Signals) {
    // A leader that stops waits for the transfer of its leadership.
    for (const member of this.members) await member.stop(signal);
  }

  async restart(members = this.members) {
    for (const member of members) {
      await member.stop();
      member.start();
      if (!(await member.serves())) throw new Error(member.log());
    }
  }

  etcdctl(...args: string[]) {
    return execute([join(etcdFolder(this.first.version), "etcdctl"), `--endpoints=${this.first.url}`, ...args]);
  }

  /** etcd refuses a change of members for some seconds after a start. */
  async insist(...args: string[]) {
    await eventually(async () => (await this.etcdctl(...args)).code === 0);
  }

  async memberList() {
    return (await this.etcdctl("member", "list")).stdout.trim().split("\n");
  }

  async v2(method: string, path: string, body?: string) {
    const type = path.startsWith("auth") ? "application/json" : "application/x-www-form-urlencoded";
    const answer = await fetch(`${this.first.httpUrl}/v2/${path}`, { method, body, headers: { "content-type": type } });
    if (!answer.ok) throw new Error(await answer.text());
  }

  /** One member at a time. @returns undefined when all serve the same members afterwards, and otherwise why not */
  async upgrade(version: string, listed?: string[]) {
    const before = listed ?? (await this.memberList());
    for (const member of this.members) {
      await member.stop();
      member.version = version;
      member.start();
      if (!(await this.servesAgain(member, before.length))) return member.log();
    }
    await this.insist("put", "upgraded", version);
    const after = await this.memberList();
    const gone = this.members.find(({ pid }) => pid === undefined);
    return gone?.log() ?? (after.join() === before.join() ? undefined : after.join("\n"));
  }

  /** A member that has other members than the cluster never serves, so its log has to say it. */
  private async servesAgain(member: HandMember, members: number) {
    const path = join(this.folder, `${member.name}.log`);
    const stored = () => readFileSync(path, "utf8").split("recovered/added member from store").length - 1;
    await until(
      () => member.pid === undefined || /starting etcd server|starting server/.test(readFileSync(path, "utf8")),
    );
    return stored() <= members && member.serves();
  }

  /** Upgrades, and goes back to the data and the version from before. */
  async tryUpgrade(version: string) {
    const earlier = this.first.version;
    const listed = await this.memberList();
    await this.stop();
    for (const { data } of this.members) cpSync(data, `${data}.before`, { recursive: true });
    // A restart may itself mend something, and a single member needs no others.
    if (this.members.length > 1) await this.startAll();
    const failure = await this.upgrade(version, listed);
    await this.stop("SIGKILL");
    for (const member of this.members) {
      rmSync(member.data, { recursive: true });
      cpSync(`${member.data}.before`, member.data, { recursive: true });
      member.version = earlier;
    }
    await this.startAll();
    return failure;
  }
}

/** Changes the value "as-written" in the database of a member that runs. */
export async function alterValue(path: string) {
  await until(() => readFileSync(path).includes("as-written"));
  const descriptor = openSync(path, "r+");
  for (const { index } of readFileSync(path, "latin1").matchAll(/as-written/g)) writeSync(descriptor, "is", index);
  closeSync(descriptor);
}
