/** The folder of a local cluster: its members' files and processes, and the commands that are run in it. */
import { spawn } from "node:child_process";
import { closeSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { nameOf, type Layout } from "./case.ts";
import { Subject } from "./subject.ts";
import { endProcesses, endProcessesIn, sendSignal, startOf } from "../support/processes.ts";

export interface Place {
  readonly folder: string;
  /** The script of the build that is judged. */
  readonly main: string;
  /** `portsPerSite` ports that nothing else uses. */
  readonly ports: readonly number[];
  /** Whether this process is root in namespaces of its own. */
  readonly isIsolated: boolean;
}

const mostMembers = 5;
const uses = ["client", "peer", "other client", "other peer", "tool"] as const;
export const portsPerSite = uses.length * mostMembers;

export const urlAt = (port: number): string => `http://127.0.0.1:${port}`;

/** Packets have no sender on loopback, so a firewall tells the members by the group of their processes. */
export const groupOf = (member: number): number => 61_000 + member;

export class Site extends Subject {
  readonly place: Place;
  /** The URL of the proxy or balancer that was added last. */
  front: string | undefined;

  constructor(place: Place, layout: Layout) {
    super(place.folder, place.main, layout);
    this.place = place;
  }

  placement(): object {
    const members = this.members.map((member) => [nameOf(member), this.portsOf(member)]);
    return { hosts: "local", "allow-single": true, members: Object.fromEntries(members) };
  }

  portsOf(member: number): object {
    return { client: { port: this.port("client", member) }, peer: { port: this.port("peer", member) } };
  }

  of(member: number, ...path: readonly string[]): string {
    return this.at(".quorate", "trial", "members", nameOf(member), ...path);
  }

  port(use: (typeof uses)[number], index: number): number {
    return this.place.ports[uses.indexOf(use) * mostMembers + index]!;
  }

  clientUrl(member: number): string {
    return this.urlOf("127.0.0.1", this.port("client", member));
  }

  peerUrl(member: number): string {
    return this.urlOf("127.0.0.1", this.port("peer", member));
  }

  /** A member that was never made, or was removed, has no script. */
  dataDirOf(member: number): string {
    return this.flag(member, "data-dir") ?? this.of(member, "data");
  }

  fromHere(_: number, path: string): string {
    return path;
  }

  onHost(_: number, script: string): Promise<void> {
    return this.must("sh", ["-c", script]);
  }

  hasPower(): boolean {
    return true;
  }

  async runs(member: number): Promise<boolean> {
    return this.pidOf(member) !== undefined;
  }

  listensAt(member: number): string {
    return this.flag(member, "listen-client-urls") ?? this.clientUrl(member);
  }

  /** The value of a flag in the member's start script. The last one counts, as for etcd. */
  flag(member: number, name: string): string | undefined {
    const script = textOf(this.of(member, "run"));
    return [...script.matchAll(new RegExp(`'--${name}=([^']*)'`, "g"))].at(-1)?.[1];
  }

  setFlag(member: number, name: string, value: string): void {
    const script = readFileSync(this.of(member, "run"), "utf8").trimEnd();
    const old = this.flag(member, name);
    const flag = `'--${name}=${value}'`;
    const changed = old === undefined ? `${script} \\\n  ${flag}` : script.replace(`'--${name}=${old}'`, flag);
    writeFileSync(this.of(member, "run"), `${changed}\n`);
  }

  /** The settings of a first start are variables, and etcd refuses a flag beside its variable. */
  changeFlag(member: number, name: string, value: string | undefined): void {
    if (name.startsWith("initial-cluster")) {
      const path = this.of(member, "state", "bootstrap.env");
      const variable = `ETCD_${name.toUpperCase().replaceAll("-", "_")}=`;
      const kept = textOf(path)
        .split("\n")
        .filter((line) => line !== "" && !line.startsWith(variable));
      writeFileSync(path, [...kept, ...(value === undefined ? [] : [`${variable}${value}`]), ""].join("\n"));
    } else if (value !== undefined) this.setFlag(member, name, value);
    else {
      const script = readFileSync(this.of(member, "run"), "utf8");
      writeFileSync(this.of(member, "run"), script.replaceAll(new RegExp(`'--${name}=[^']*'`, "g"), ""));
    }
  }

  /** Starts a program that outlives the call. @returns its process ID */
  launch(program: string, args: readonly string[], log: string, gid?: number): number {
    const output = openSync(log, "a");
    const child = spawn(program, args, {
      cwd: this.place.folder,
      detached: true,
      stdio: ["ignore", output, output],
      gid,
    });
    closeSync(output);
    child.unref();
    if (child.pid === undefined) throw new Error(`${program} did not start`);
    return child.pid;
  }

  /** @returns undefined when the member has no process */
  pidOf(member: number): number | undefined {
    const [pid, began] = textOf(this.of(member, "state", "etcd.pid")).split(" ");
    return pid && startOf(Number(pid)) === began ? Number(pid) : undefined;
  }

  /** Starts the members that do not run, as a host does at boot: by their script, and with the record of the process. */
  start(members: readonly number[]): void {
    const boot = readFileSync("/proc/sys/kernel/random/boot_id", "utf8").trim();
    for (const member of members.filter((one) => this.pidOf(one) === undefined)) {
      const gid = this.place.isIsolated ? groupOf(member) : undefined;
      const pid = this.launch("sh", [this.of(member, "run")], this.of(member, "state", "etcd.log"), gid);
      writeFileSync(this.of(member, "state", "etcd.pid"), `${pid} ${startOf(pid)} ${boot}\n`);
    }
  }

  signal(members: readonly number[], signal: NodeJS.Signals): void {
    for (const pid of members.flatMap((member) => this.pidOf(member) ?? [])) sendSignal(pid, signal);
  }

  async kill(members: readonly number[]): Promise<void> {
    const pids = members.flatMap((member) => this.pidOf(member) ?? []);
    await endProcesses(pids);
  }

  /** Ends every other process that works in this folder. */
  close(): Promise<void> {
    return endProcessesIn(this.place.folder);
  }
}

/** quorate may remove the file at any time. */
function textOf(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return "";
  }
}
