/** Everything that the monitor holds for one cluster file. `watch.ts` keeps it up to date. */
import { randomUUID } from "node:crypto";
import { setMaxListeners } from "node:events";
import { basename, dirname, join } from "node:path";
import { holderOf } from "../../engine/apply/lock.ts";
import type { ClusterEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import type { MemberListing } from "../../adapters/etcd/cluster.ts";
import { specBehind, type Connection } from "../../cluster-file/connection.ts";
import { needsHosts } from "../../cluster-file/needs-hosts.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { digestOf } from "../../base/files/digest.ts";
import type { World } from "../../world/world.ts";
import { isTooNew } from "../../base/files/record-format.ts";
import { isSameCluster, readClusterFile, stampsOf, type ClusterFile } from "./cluster-files.ts";
import { downHostsIn } from "./down-hosts.ts";
import { Examiner } from "./examiner.ts";
import { FolderLease } from "./folder-lease.ts";
import { Healer } from "./heal/healer.ts";
import { KeptWorld } from "./kept-world.ts";
import { readLastValid, removeLastValid, writeLastValid } from "./last-valid-file.ts";
import { limitOf, type Limit, type Loop } from "./loop.ts";
import { emptyMemory, readMemory, writeMemory, type Memory } from "./memory.ts";
import { demandSameCluster } from "./mistyped-name.ts";
import type { Log, MonitorOptions } from "./monitor.ts";
import type { Channel } from "./notify/channels.ts";
import type { ApiState, Clues } from "../../jobs/watch/api.ts";
import type { VaultsState } from "./observe/backups.ts";
import { collectEvidence } from "../../jobs/watch/evidence.ts";
import type { HostsState } from "./observe/hosts.ts";
import type { MetricsState } from "../../jobs/watch/metrics.ts";
import type { ObservedRehearsals } from "./observe/rehearsals.ts";
import { Reading } from "./observe/reading.ts";
import { openCluster, type OpenCluster } from "../../jobs/watch/open-cluster.ts";
import { fileProblemsOf, messageOf } from "./problems.ts";
import type { ShownFix } from "./runs/fix-task.ts";
import { RunList } from "./runs/run-list.ts";
import { Archiver } from "./schedule/archive.ts";
import type { Paces } from "./settings.ts";
import type { Change, DrillState, Duty, HashState, Job, ProblemView } from "./state.ts";

/** What all clusters of one monitor share. */
export interface Shared extends MonitorOptions {
  readonly paces: Paces;
  readonly channels: readonly Channel[];
  readonly limits: Readonly<Record<"surveys" | "examinations" | "jobs", Limit>>;
  emit(change: Change): void;
}

export class Watched {
  id = "";
  /** The last version of the file that was valid. */
  loaded: ClusterFile | undefined;
  fileProblems: readonly ProblemView[] = [];
  readonly api: Reading<ApiState>;
  readonly hosts: Reading<HostsState>;
  /** Read only while the cluster is not healthy. */
  readonly clues: Reading<Clues>;
  /** Read only for a cluster of kubeadm, whose nodes may have faults while all members serve. */
  readonly nodes: Reading<Pick<Clues, "hosts">>;
  readonly metrics: Reading<MetricsState>;
  /** When the state of a member last changed. Older metrics say nothing about the present. */
  changedAt = 0;
  readonly examiner: Examiner;
  /** The examination behind the plan of Fix that was shown last, until a run takes it. */
  shownFix: ShownFix | undefined;
  /** The last ID that a member reported. */
  clusterId: string | undefined;
  /** Without a cluster file: the last member list, by which the others are found when the endpoints fail. */
  listing: MemberListing | undefined;
  readonly hashes: Reading<HashState>;
  readonly backups: Reading<VaultsState>;
  readonly rehearsals: Reading<ObservedRehearsals>;
  readonly archiver: Archiver = new Archiver(this);
  readonly healer: Healer = new Healer(this);
  drills: readonly DrillState[] | undefined;
  readonly runs = new RunList();
  /** The run that this process is carrying out. */
  busy: { readonly command: string; readonly ended: Promise<unknown> } | undefined;
  job: Job | undefined;
  readonly self = holderOf("quorate serve", randomUUID(), Date.now());
  readonly folderLease: FolderLease = new FolderLease(this.self);
  /** undefined until the lease was asked for. */
  duty: Duty | undefined;
  memory: Memory = emptyMemory();
  /** false on standby, once nothing is left to report: the active one may use the same folder. */
  ownsMemory = false;
  /** See `nextAlerts`. */
  readonly turning = new Map<string, number>();
  readonly loops = new Map<string, Loop>();
  readonly kept: KeptWorld;
  readonly #closing = new AbortController();
  readonly signal: AbortSignal = this.#closing.signal;
  readonly #saving = limitOf(1);
  #stamp = "";
  readonly file: string;
  readonly shared: Shared;
  private readonly given: Connection | undefined;

  /** @param given a cluster that no file describes; `file` then only names it */
  constructor(file: string, shared: Shared, given?: Connection) {
    this.file = file;
    this.shared = shared;
    this.given = given;
    const { paces } = shared;
    // An examination has several waits for each member.
    setMaxListeners(0, this.signal);
    this.api = new Reading(paces.api);
    this.hosts = new Reading(paces.hosts);
    this.clues = new Reading(paces.clues);
    this.nodes = new Reading(paces.clues);
    this.metrics = new Reading(paces.metrics);
    this.examiner = new Examiner({
      settleMs: paces.api,
      pauseMs: paces.examinations,
      observed: () => this.api.fresh,
      downHosts: () => this.spec && this.clues.fresh && downHostsIn(this.spec, this.clues.fresh),
      collect: () => shared.limits.examinations(() => this.#collect()),
      changed: () => this.wake("alerts", "healing"),
    });
    this.hashes = new Reading(paces.hashes);
    this.backups = new Reading(paces.backups);
    this.rehearsals = new Reading(paces.api);
    this.kept = new KeptWorld((connection) => openCluster(shared, connection, { observing: true, readsQuota: true }));
    if (given !== undefined) this.loaded = { connection: given, text: "", named: {} };
    this.reload();
    if (this.loaded === undefined) {
      this.loaded = this.#lastValid();
      if (this.loaded !== undefined) this.log("warn", `${this.file} is invalid: its last valid version is observed`);
    }
    this.memory = this.stored() ?? this.memory;
  }

  /** Until the file is valid, its path gives the name. */
  get name(): string {
    const stem = basename(this.file).replace(/\.ya?ml$/, "");
    return this.loaded?.connection.name ?? (stem === "cluster" ? basename(dirname(this.file)) : stem);
  }

  /** undefined without a cluster file, and until it is valid. */
  get spec(): Spec | undefined {
    return this.loaded && specBehind(this.loaded.connection);
  }

  /** Reads the file if it has changed. An invalid one is always read, since the cause may be a file that it names. */
  reload(): void {
    if (this.given !== undefined) return;
    const stamp = stampsOf(this.file, this.loaded);
    if (stamp === this.#stamp && this.fileProblems.length === 0) return;
    this.#stamp = stamp;
    try {
      const read = readClusterFile(this.file, this.shared);
      demandSameCluster(read, this.loaded ?? this.#lastValid());
      this.fileProblems = [];
      if (isSameCluster(read, this.loaded)) return;
      if (this.loaded !== undefined && read.text !== this.loaded.text) this.log("info", `${this.file} has changed`);
      // A plan for the earlier cluster says nothing about this one.
      if (read.connection.name !== this.loaded?.connection.name) this.hosts.forget();
      this.loaded = read;
      this.listing = undefined;
      void this.#store("the last valid file", () => writeLastValid(this.shared.stateDir, this.file, read));
      this.wake(...this.loops.keys());
    } catch (error) {
      const problems = fileProblemsOf(error);
      if (this.fileProblems.length === 0) this.log("warn", `${this.file}: ${problems[0]?.message}`);
      this.fileProblems = problems;
    }
  }

  #lastValid(): ClusterFile | undefined {
    try {
      return readLastValid(this.file, this.shared);
    } catch (error) {
      this.log("error", `the last valid version of ${this.file} cannot be used: ${messageOf(error)}`);
      return undefined;
    }
  }

  /** The file as it is on disk now. @throws QuorateError E_SPEC when it is not valid */
  demandFile(): ClusterFile {
    this.reload();
    if (this.loaded !== undefined && this.fileProblems.length === 0) return this.loaded;
    throw new QuorateError("E_SPEC", `${this.file} cannot be used: ${this.fileProblems[0]?.message}`);
  }

  /** Calls `work` with the world that is kept open. @throws QuorateError E_SPEC when the file was never valid */
  async asking<T>(work: (cluster: OpenCluster) => Promise<T>): Promise<T> {
    return this.kept.use((this.loaded ?? this.demandFile()).connection, work);
  }

  /** The same for work on hosts. @throws QuorateError E_NEEDS_HOSTS without a cluster file */
  observing<T>(work: (spec: Spec, world: World) => Promise<T>): Promise<T> {
    return this.asking(async ({ connection, hosts }) => {
      if (hosts === undefined) throw needsHosts(connection.file);
      return work(hosts.spec, hosts.world);
    });
  }

  /** Each member reads its whole database for a hash, so hashes are left out unless the data is in doubt. */
  #collect(): Promise<ClusterEvidence> {
    const isCorrupt = this.api.fresh?.alarms?.some(({ kind }) => kind === "CORRUPT") === true;
    const hashes = isCorrupt || this.hashes.fresh?.verdict === "differ";
    return this.asking((cluster) => collectEvidence(cluster, { hashes, signal: this.signal }));
  }

  wake(...loops: readonly string[]): void {
    for (const name of loops) this.loops.get(name)?.wake();
  }

  log(level: Parameters<Log>[0]["level"], message: string): void {
    this.shared.log({ level, cluster: this.id || this.name, message });
  }

  changed(): void {
    if (!this.signal.aborted) this.shared.emit({ type: "state", id: this.id });
  }

  stored(): Memory | undefined {
    try {
      return readMemory(this.#memoryPath);
    } catch (error) {
      if (isTooNew(error)) throw error;
      this.log("warn", `the history and the list of sent notifications are lost: ${messageOf(error)}`);
      return undefined;
    }
  }

  /** Never rejects. */
  async save(): Promise<void> {
    if (this.ownsMemory) await this.#store("the state", () => writeMemory(this.#memoryPath, this.memory));
  }

  /** Waits for the files that are being written. */
  finishSaving(): Promise<void> {
    return this.#saving(async () => undefined);
  }

  /** Never rejects: a full disk must not prevent a notification. */
  async #store(what: string, write: () => Promise<void>): Promise<void> {
    await this.#saving(write).catch((error: unknown) =>
      this.log("error", `${what} cannot be saved: ${messageOf(error)}`),
    );
  }

  get #memoryPath(): string {
    return join(this.shared.stateDir, "clusters", `${digestOf(this.file)}.json`);
  }

  async close(): Promise<void> {
    this.#closing.abort();
    // The lease is renewed until the run has ended.
    await Promise.all([this.busy?.ended, this.archiver.stop(), this.#stop("healing")]);
    // A process on standby takes over as soon as the connections close, and must then find what was sent.
    await Promise.all(["alerts", ...this.shared.channels.map(({ key }) => key)].map((name) => this.#stop(name)));
    await Promise.all([...[...this.loops.values()].map((loop) => loop.stop()), this.kept.close()]);
    await this.save();
    await this.finishSaving();
    await this.folderLease.release();
  }

  async #stop(loop: string): Promise<void> {
    await this.loops.get(loop)?.stop();
  }

  /** For a cluster whose file is gone. */
  async remove(): Promise<void> {
    await Promise.all([
      this.#store("the removal", () => removeLastValid(this.shared.stateDir, this.file)),
      this.close(),
    ]);
  }
}
