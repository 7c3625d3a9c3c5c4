/** A Linux machine in memory. It is kept between connections. Tests inject faults by setting fields. */
import { dirname } from "node:path";
import type { ListedMember } from "../../src/adapters/etcd/cluster.ts";
import type { HostAction, LockHolder, Reachable, StopEffect } from "../../src/adapters/host/host.ts";
import type { MemberSpec, Spec } from "../../src/cluster-file/spec.ts";
import { FakeFiles } from "./fake-files.ts";
import type { FakeIdentity } from "./fake-identity.ts";
import type { FakeProcess } from "./fake-process.ts";
import { FakeSupervisor } from "./fake-supervisor.ts";
import { FakeKubelet } from "./kubeadm/fake-kubelet.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";

export interface HeldLock {
  readonly holder: LockHolder;
  /** The connection that holds it. */
  readonly by: object;
  /** Ends that connection, as `steal` does. */
  readonly evict: () => void;
}

export class FakeMachine {
  readonly member: MemberSpec;
  files: FakeFiles;
  readonly users = new Set(["root"]);
  readonly supervisor: FakeSupervisor | FakeKubelet;
  /** The supervisor of a node of kubeadm. */
  readonly kubelet: FakeKubelet | undefined;
  /** The member list in the files of this member. */
  listedBy: (identity: FakeIdentity) => ListedMember[] = () => [];
  lock: HeldLock | undefined;
  /** Boots so far. */
  boots = 1;
  /** Descriptions of all actions, in order. */
  readonly done: string[] = [];
  /** Members that had data here, as "cluster ID/member ID", until `destroy` removes the data. */
  readonly had = new Set<string>();

  /** Whether ssh answers. */
  reachable = true;
  /** By address: what its probes of a port there meet, if it is not open. */
  readonly barred = new Map<string, string>();
  /** When false, neither ssh nor etcd runs. */
  powered = true;
  /** What its observation reports. The machine does not act on them. */
  stopEffects: readonly StopEffect[] | undefined;
  /** Called before each action. The action fails with the error that it throws. */
  beforeAction: ((action: HostAction, count: number) => void) | undefined;
  actions = 0;

  arch = "amd64";
  systemd: number | undefined = 257;
  root = true;
  openssl = true;
  hasUserNamespaces = true;
  machineId: string;
  clockSkew = 0;
  memoryTotal = 4 * 2 ** 30;
  freeBytes = 20 * 2 ** 30;
  /** Mount point of the disk with the data. */
  mount = "/";
  readOnly = false;
  /** No new file fits, although the disk reports free space. */
  isOverQuota = false;
  noExec = false;
  /** DNS names that it cannot resolve. */
  unknownNames: readonly string[] = [];
  /** Further disks by their mount points. The fields above are about all other paths. */
  readonly disks = new Map<string, { readonly freeBytes: number; readonly readOnly: boolean }>();
  addresses: readonly string[];
  /** The destination for ssh; for a local member, its data folder. */
  destination: string;
  /** Further destinations for ssh. */
  aliases: readonly string[] = [];
  /** Number of log entries that its member does not have. */
  lagging = 0;
  /** The process whose writes hang. It still gives its status, and keeps its connections. */
  hanging: FakeProcess | undefined;
  /** Size of the member's database file, and the used part of it, in bytes. */
  dbSize = 20_480;
  dbSizeInUse = 16_384;
  /** Content that only this member's data has. */
  corruption = "";
  /** Whether the member's data has keys of the v2 API. */
  v2Content = false;
  /** IDs of former members that are still members in its v3 store, and IDs that are marked as removed there. */
  zombieIds: readonly string[] = [];
  removedIds: readonly string[] = [];
  /** Listeners of processes that are not quorate's. */
  unexpectedMembers: Reachable["listeners"] = [];

  constructor(spec: Spec, member: MemberSpec, now: () => number) {
    this.member = member;
    this.machineId = `machine-${member.name}`;
    this.addresses = ["127.0.0.1", "::1", member.address];
    this.destination = destinationOf(member);
    this.files = new FakeFiles();
    for (const path of [
      "/etc",
      "/opt",
      "/var/lib",
      "/run",
      dirname(member.paths.unit),
      ...(spec.service.kind === "process" ? [dirname(member.paths.data)] : []),
    ]) {
      this.files.makeParents(`${path}/x`);
    }
    const { kind, user, group } = spec.service;
    if (kind === "process") this.users.add(user);
    const unit = { kind, name: member.unit, path: member.paths.unit, user, group };
    if (kind === "static-pod") {
      this.files.now = now;
      this.kubelet = new FakeKubelet(unit, this, now);
    }
    this.supervisor =
      this.kubelet ?? new FakeSupervisor(unit, { files: () => this.files, now, addresses: () => this.addresses });
  }

  get name(): string {
    return this.member.name;
  }

  /** The further disk that a path is on. */
  diskAt(path: string): { mount: string; freeBytes: number; readOnly: boolean } | undefined {
    const found = [...this.disks].findLast(([mount]) => `${path}/`.startsWith(`${mount}/`));
    return found && { mount: found[0], ...found[1] };
  }

  demandWritableAt(path: string): void {
    if (this.diskAt(path)?.readOnly === true) throw new Error(`${path}: Read-only file system`);
  }

  /** Changes the address, which ends existing connections. */
  moveTo(address: string): void {
    this.addresses = ["127.0.0.1", "::1", address];
    this.destination = address;
    this.lock = undefined;
  }

  /** @throws QuorateError as a real host does for a change of its files; only a new file needs room */
  demandWritable(needsRoom: boolean): void {
    const where = { where: this.name };
    if (this.readOnly) throw new QuorateError("E_READ_ONLY", `${this.name}: the file system is read-only`, where);
    if (needsRoom && (this.freeBytes === 0 || this.isOverQuota))
      throw new QuorateError("E_NO_SPACE", `${this.name}: the disk is full`, where);
  }

  /** Whether commands reach it now. */
  get answers(): boolean {
    return this.powered && this.reachable;
  }

  powerOff(): void {
    this.powered = false;
    this.lock = undefined;
    this.supervisor.die();
  }

  powerOn(): void {
    this.powered = true;
    this.boots += 1;
    this.supervisor.boot();
  }

  /** Stops the member and unmounts the disk with its data, which leaves an empty folder. */
  unmountData(): void {
    const { data } = this.member.paths;
    this.supervisor.die();
    this.files.rename(data, `${data}.unmounted`);
    this.files.makeFolder(data, "0700", "etcd", "etcd");
    this.mount = "/";
  }

  mountData(): void {
    const { data } = this.member.paths;
    this.files.remove(data);
    this.files.rename(`${data}.unmounted`, data);
    this.mount = data;
  }

  /** Stops the member and empties its data folders. */
  loseData(): void {
    this.supervisor.die();
    const { data, wal } = this.member.paths;
    for (const path of [data, ...(wal === undefined ? [] : [wal])]) {
      const folder = this.files.stat(path);
      if (folder === undefined) continue;
      this.files.remove(path);
      this.files.makeFolder(path, folder.mode, folder.owner, folder.group);
    }
  }
}

export const destinationOf = ({ host, paths }: MemberSpec): string => (host.kind === "ssh" ? host.host : paths.data);
