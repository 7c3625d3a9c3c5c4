/** kubelet, and what quorate's scripts do with its manifests. It runs every pod whose manifest is in its folder. */
import { posix } from "node:path";
import { markerPath, type Reachable, type ServiceFact } from "../../../src/adapters/host/host.ts";
import type { ApiServerFact, ManifestPlace, NodeFact } from "../../../src/adapters/host/node.ts";
import { placeOf, readIdentity, replicaKey } from "../fake-identity.ts";
import type { FakeMachine } from "../fake-machine.ts";
import { launch, LaunchFailure, type FakeProcess, type Join } from "../fake-process.ts";
import type { FakeUnit } from "../fake-supervisor.ts";
import { controlPlanePrograms, manifestFolder, stoppedFolder } from "./manifests.ts";

/** Milliseconds until a container that has ended is started again, and until an API server is ready. */
const backOffMs = 10_000;
const apiServerDelayMs = 2_000;

const asRoot = { mode: "0600", owner: "root", group: "root" };
const placed = (program: string): string => `${manifestFolder}/${program}.yaml`;
const parked = (program: string): string => `${stoppedFolder}/${program}.yaml`;

export class FakeKubelet {
  readonly unit: FakeUnit;
  readonly #machine: FakeMachine;
  readonly #now: () => number;
  /** When each program of the control plane that runs was started. */
  readonly #startedAt = new Map<string, number>();
  /** The data that the running API server has read, as `replicaKey`. */
  readonly #cached = new Set<string>();
  #pids = 100;
  #restarts = 0;
  #retryAt = 0;
  #log: readonly string[] = [];
  #isSyncing = false;
  process: FakeProcess | undefined;
  /** When false, pods keep running, and none is started. */
  runs = true;
  /** What the API server answers, whatever its member does. */
  apiServerFault: ApiServerFact | undefined;
  /** How often etcd has founded a cluster here. */
  founded = 0;
  /** False while quorate starts the pod. */
  isOnItsOwn = true;
  sabotage: readonly string[] | undefined;
  admit: (process: FakeProcess) => void = () => undefined;
  join: Join = () => {
    throw new LaunchFailure("cannot fetch cluster info from peer urls: no member answers");
  };
  /** Whether the member answers a linearizable read. */
  servesReads: (process: FakeProcess) => boolean = () => false;

  constructor(unit: FakeUnit, machine: FakeMachine, now: () => number) {
    this.unit = unit;
    this.#machine = machine;
    this.#now = now;
  }

  /** The API server has kept running while its member got other data. */
  get hasStaleCache(): boolean {
    return this.#cached.size > 1;
  }

  placeOf(program: string): ManifestPlace {
    const { files } = this.#machine;
    return files.stat(placed(program)) ? "placed" : files.stat(parked(program)) ? "stopped" : "absent";
  }

  /** Starts and ends pods as the manifests say. Called before each read, so changes need no notification. */
  sync(): void {
    if (this.#isSyncing || !this.runs || !this.#machine.powered) return;
    this.#isSyncing = true;
    for (const program of controlPlanePrograms) {
      if (this.placeOf(program) !== "placed") this.#end(program);
      else if (!this.#startedAt.has(program)) this.#startedAt.set(program, this.#now());
    }
    if (this.placeOf("etcd") !== "placed") this.process = undefined;
    else if (this.process === undefined && this.#now() >= this.#retryAt) this.#launch();
    if (this.process && this.#startedAt.has("kube-apiserver")) this.#cached.add(replicaKey(this.process.identity));
    this.#isSyncing = false;
  }

  #end(program: string): void {
    this.#startedAt.delete(program);
    if (program === "kube-apiserver") this.#cached.clear();
  }

  #launch(): void {
    const { files, addresses, member } = this.#machine;
    if (!files.isFolder(member.paths.data)) files.makeFolder(member.paths.data, "0755", "root", "root");
    const text = files.text(placed("etcd")) ?? "";
    const image = /image: \S+:([\d.]+)/.exec(text)?.[1] ?? "";
    this.#pids += 1;
    try {
      if (this.sabotage !== undefined) throw new LaunchFailure(...this.sabotage);
      const asked = { files, text, image, addresses, pid: this.#pids, now: this.#now(), join: this.join };
      const started = launch({ ...asked, user: "root", group: "root" });
      if (started.fresh && !started.joined) this.founded += 1;
      this.admit(started);
      this.process = started;
      this.#log = [];
    } catch (error) {
      if (!(error instanceof LaunchFailure)) throw error;
      this.exit(...error.log);
    }
  }

  #park(program: string): void {
    const { files } = this.#machine;
    if (this.placeOf(program) !== "placed") return;
    files.makeParents(parked(program));
    files.rename(placed(program), parked(program));
  }

  /** A manifest that kubeadm has written meanwhile wins. */
  #unpark(program: string): void {
    const { files } = this.#machine;
    if (this.placeOf(program) === "stopped") files.rename(parked(program), placed(program));
    files.remove(parked(program));
    if (files.names(stoppedFolder).length === 0) files.remove(stoppedFolder);
  }

  start(): void {
    if (this.placeOf("etcd") === "absent") throw new Error(`there is no ${placed("etcd")}`);
    if (this.process === undefined) this.stop();
    if (this.placeOf("etcd") === "stopped") this.#writeBootstrap();
    this.#unpark("etcd");
    this.isOnItsOwn = false;
    this.sync();
    this.isOnItsOwn = true;
  }

  #writeBootstrap(): void {
    const { files, member } = this.#machine;
    const path = posix.join(member.paths.state, "bootstrap.env");
    const members = /^ETCD_INITIAL_CLUSTER=(.*)$/m.exec(files.text(path) ?? "")?.[1];
    if (members === undefined) return;
    const manifest = (files.text(parked("etcd")) ?? "")
      .replace(/^ *- --initial-cluster-state=.*\n/m, "")
      .replace(/^( *- )--initial-cluster=.*/m, `$1--initial-cluster=${members}\n$1--initial-cluster-state=existing`);
    files.write(parked("etcd"), manifest, asRoot);
    files.remove(path);
  }

  stop(): void {
    this.#park("etcd");
    this.process = undefined;
    this.#restarts = this.#retryAt = 0;
    this.#log = [];
  }

  stopControlPlane(): void {
    for (const program of controlPlanePrograms) {
      this.#park(program);
      this.#end(program);
    }
  }

  startControlPlane(): void {
    for (const program of controlPlanePrograms) this.#unpark(program);
    this.sync();
  }

  /** etcd ends, and is started again after a pause, whatever its exit code. */
  exit(...log: readonly string[]): void {
    this.process = undefined;
    this.#restarts += 1;
    this.#retryAt = this.#now() + backOffMs;
    this.#log = log;
  }

  crash(...log: readonly string[]): void {
    this.exit(...log);
  }

  die(): void {
    this.process = undefined;
  }

  boot(): void {
    for (const program of controlPlanePrograms) this.#end(program);
    this.#restarts = this.#retryAt = 0;
    this.sync();
  }

  /** kubelet has nothing like these commands of systemd. */
  reload(): void {}
  enable(): void {}
  disable(): void {}
  ready(): void {}

  look(): ServiceFact {
    const { process } = this;
    const place = this.placeOf("etcd");
    return {
      installed: place !== "absent",
      enabled: place !== "absent",
      needsReload: false,
      state: process !== undefined ? "running" : place === "placed" ? "failed" : "stopped",
      invocation: place === "placed" ? String(this.#pids - this.#restarts) : undefined,
      pid: process?.pid,
      config: process && "kubeadm",
      executable: process?.executable,
      restarts: process === undefined ? this.#restarts : 0,
      logTail: this.#log,
    };
  }

  /** What the observation of a node has besides that of any host. */
  nodeIn(texts: Reachable["texts"]): Pick<Reachable, "node" | "texts" | "staticPods"> {
    const { files, member } = this.#machine;
    const manifests = files.names(manifestFolder).map((name) => `${manifestFolder}/${name}`);
    const describing = (program: string): string[] =>
      manifests.filter((path) => files.text(path)?.includes(` component: ${program}\n`));
    const inSeconds = (path: string): number | undefined => {
      const at = files.stat(path)?.createdAt;
      return at === undefined ? undefined : at - (at % 1_000);
    };
    const node: NodeFact = {
      manifest: this.placeOf("etcd"),
      hasKubelet: this.runs,
      dataSince: inSeconds(`${member.paths.data}/member`),
      isRestored: readIdentity(files, placeOf(member))?.history === "term 1",
      markedAt: inSeconds(markerPath(member.paths.state)),
      controlPlane: controlPlanePrograms
        .map((program) => ({ program, manifest: this.placeOf(program), runs: this.#startedAt.has(program) }))
        .filter(({ manifest }) => manifest !== "absent"),
      manifestCopies: controlPlanePrograms.flatMap((one) => describing(one).filter((path) => path !== placed(one))),
      apiServer: this.apiServer,
    };
    return {
      node,
      texts: { ...texts, ...(node.manifest === "stopped" && { [placed("etcd")]: files.text(parked("etcd")) ?? "" }) },
      staticPods: Object.fromEntries(describing("etcd").map((path) => [path, files.text(path) ?? ""])),
    };
  }

  get apiServer(): ApiServerFact {
    if (this.apiServerFault !== undefined) return this.apiServerFault;
    const startedAt = this.#startedAt.get("kube-apiserver");
    if (startedAt === undefined) return { ready: "no", why: "it does not run" };
    const { process } = this;
    const isConnected = process && this.#now() >= Math.max(startedAt, process.startedAt) + apiServerDelayMs;
    return isConnected === true && this.servesReads(process)
      ? { ready: "yes" }
      : { ready: "no", why: "/readyz answers 500, for etcd" };
  }
}
