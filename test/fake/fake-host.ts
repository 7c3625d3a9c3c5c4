/** One connection of one run of quorate to a fake machine. */
import { basename, dirname, join, resolve } from "node:path";
import { stateRoot } from "../../src/cluster-file/state-root.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import type {
  Host,
  HostAction,
  HostObservation,
  HostQuestion,
  LockHolder,
  PathStat,
  Reachable,
} from "../../src/adapters/host/host.ts";
import { sha256Of } from "../../src/base/files/digest.ts";
import type { Clock } from "../../src/base/time/clock.ts";
import { perform } from "./fake-actions.ts";
import { dataFact, dataOwners, openElsewhere } from "./fake-identity.ts";
import type { FakeMachine } from "./fake-machine.ts";
import { contentOf } from "./fake-moves.ts";
import { FakeSupervisor } from "./fake-supervisor.ts";

/** Milliseconds of one round trip. */
const roundTrip = 1;

export interface Connection {
  /** The member's name, as the operator knows it. */
  readonly name: string;
  readonly machine: FakeMachine;
  readonly clock: Clock;
  /** Whether the member's process serves, as it would notify its supervisor. */
  readonly ready: () => boolean;
  /** The lines about Raft streams in the log of the member's process. */
  readonly streamLog?: () => readonly string[];
  /** Throws when the run that holds the connection was killed. */
  readonly alive: () => void;
}

export class FakeHost implements Host {
  readonly name: string;
  roundTrips = 0;
  readonly #connection: Connection;
  #evicted = false;
  #lockFailure: Reachable["lockFailure"];
  #pending = 0;
  /** A host performs requests in the order in which they were sent. */
  #queue: Promise<unknown> = Promise.resolve();

  constructor(connection: Connection) {
    this.name = connection.name;
    this.#connection = connection;
  }

  #send<T>(work: () => Promise<T>): Promise<T> {
    // Requests that are sent while another one is pending count as one round trip.
    if (this.#pending === 0) this.roundTrips += 1;
    this.#pending += 1;
    const { alive, clock } = this.#connection;
    const turn = this.#queue.then(async () => {
      await clock.sleep(roundTrip);
      alive();
      return work();
    });
    this.#queue = turn.then(
      () => (this.#pending -= 1),
      () => (this.#pending -= 1),
    );
    return turn;
  }

  #mustAnswer(): void {
    const { machine, name } = this.#connection;
    if (!machine.answers)
      throw new QuorateError(
        "E_HOST_UNREACHABLE",
        { subject: name, text: `no answer from ${machine.member.address}` },
        {
          where: name,
        },
      );
    if (this.#evicted)
      throw new QuorateError(
        "E_LOCK_LOST",
        { subject: name, text: "the connection that held the lock was lost, so nothing more is changed" },
        { where: name },
      );
  }

  observe(question: HostQuestion): Promise<HostObservation> {
    return this.#send(async () => {
      try {
        this.#mustAnswer();
      } catch (error) {
        if (error instanceof QuorateError) return { reach: "unreachable", error };
        throw error;
      }
      return this.#observation(question);
    });
  }

  act(actions: readonly HostAction[], progress?: (bytesSent: number) => void): Promise<void> {
    return this.#send(async () => {
      let sent = 0;
      for (const action of actions) {
        this.#connection.alive();
        this.#mustAnswer();
        sent += await perform(this.#connection.machine, action);
        if (action.do === "put-file") progress?.(sent);
      }
    });
  }

  lock(holder: LockHolder, steal = false): Promise<LockHolder | undefined> {
    return this.#send(async () => {
      this.#evicted = false;
      this.#mustAnswer();
      const { machine } = this.#connection;
      const held = machine.lock;
      if (held !== undefined && held.by !== this) {
        if (!steal || held.holder.run === holder.run) return held.holder;
        held.evict();
      }
      this.#lockFailure = machine.isOverQuota ? "full" : undefined;
      machine.demandWritable(true);
      // Taking the lock creates its folder.
      const { state } = machine.member.paths;
      if (!machine.files.isFolder(state)) machine.files.makeFolder(state, "0755", "root", "root");
      machine.lock = { holder, by: this, evict: () => (this.#evicted = true) };
      return undefined;
    });
  }

  unlock(): Promise<void> {
    return this.#send(async () => this.releaseLock());
  }

  /** Releases the lock, as the host does when the connection ends. */
  releaseLock(): void {
    const { machine } = this.#connection;
    if (machine.lock?.by === this) machine.lock = undefined;
  }

  async close(): Promise<void> {
    this.releaseLock();
  }

  #observation(question: HostQuestion): Reachable {
    const { machine, ready } = this.#connection;
    const { files, supervisor, kubelet } = machine;
    kubelet?.sync();
    const { process } = supervisor;
    const look = <T>(paths: readonly string[], one: (path: string) => T | undefined): Record<string, T> =>
      Object.fromEntries(
        paths.flatMap((path) => [one(path)].flatMap((value) => (value === undefined ? [] : [[path, value]]))),
      );
    const texts = look(question.texts, (path) => files.text(path));
    const nearestFolder = (path: string): string =>
      files.isFolder(path) ? files.place(path) : nearestFolder(dirname(path));
    const disk = {
      mount: machine.mount,
      freeBytes: machine.freeBytes,
      readOnly: machine.readOnly,
      noExec: machine.noExec,
    };
    return {
      reach: "reachable",
      ...(machine.stopEffects && { stopEffects: machine.stopEffects }),
      arch: machine.arch,
      machineId: machine.machineId === "" ? "" : `${machine.machineId} ${machine.boots}`,
      systemd: machine.systemd,
      root: machine.root,
      openssl: machine.openssl,
      ...(!machine.hasUserNamespaces && { lacksUserNamespaces: true }),
      clockSkew: machine.clockSkew,
      memoryTotal: machine.memoryTotal,
      addresses: machine.addresses,
      userExists: machine.users.has(question.user),
      texts,
      ...(question.certificates !== undefined && {
        certificates: look(question.certificates, (path) => files.text(path)),
      }),
      ...kubelet?.nodeIn(texts),
      stats: look(question.stats, (path) =>
        statOf(machine, [...(question.folders ?? []), question.binaries].includes(path) ? files.place(path) : path),
      ),
      digests: look(
        question.digests,
        (path) => [files.read(path)].flatMap((bytes) => (bytes === undefined ? [] : [sha256Of(bytes)]))[0],
      ),
      releases: {
        ...look(sealedIn(machine, question.binaries), () => "unchecked"),
        ...look(question.releases, (path) => sealOf(machine, path)),
      },
      moved: [
        ...[question.data, ...(question.wal === undefined ? [] : [dirname(question.wal), question.wal])].flatMap(
          (path) =>
            [".aside-", ".removed-"].flatMap((suffix) => pathsIn(machine, dirname(path), `${basename(path)}${suffix}`)),
        ),
        ...(question.folders ?? [question.data]).flatMap((path) => pathsIn(machine, path, "member.aside-")),
        ...pathsIn(machine, `${question.service.unitPath}.d`, "").filter((path) => path.endsWith(".before-quorate")),
      ],
      binaryUsers: unitsNaming(machine, question),
      closed: closedFolders(machine, question),
      disks: look(
        [question.data, question.state, ...question.stats, ...question.releases, ...(question.disks ?? [])],
        (path) => ({
          ...disk,
          ...machine.diskAt(path),
          real: files.place(path),
          ...(files.stat(path) === undefined && { existing: nearestFolder(dirname(path)) }),
        }),
      ),
      service: {
        ...machine.supervisor.look(ready()),
        ...(process !== undefined && openElsewhere(files, process.place, question)),
      },
      ...(supervisor instanceof FakeSupervisor && supervisor.ownStart()),
      ...(question.streams === true && { streamLog: this.#connection.streamLog?.() ?? [] }),
      data: dataFact(files, question),
      dataOwners: dataOwners(files, question),
      ...(question.contents && { contents: look(question.contents.paths, (path) => contentOf(files, path)) }),
      listeners: [
        ...machine.unexpectedMembers.filter(({ port }) => question.ports.includes(port)),
        ...ownListeners(machine, question),
      ],
      lock: machine.lock?.holder,
      ...(this.#lockFailure && { lockFailure: this.#lockFailure }),
      marker: files.text(join(question.state, "member.json")),
      ...otherClusters(machine, question.state),
    };
  }
}

function otherClusters({ files }: FakeMachine, own: string): { otherClusters?: Record<string, string> } {
  const markers = files.names(stateRoot).flatMap((name) => {
    const marker = join(stateRoot, name) === own ? undefined : files.text(join(stateRoot, name, "member.json"));
    return marker === undefined ? [] : [[name, marker] as const];
  });
  return markers.length === 0 ? {} : { otherClusters: Object.fromEntries(markers) };
}

function statOf({ files }: FakeMachine, path: string): PathStat | undefined {
  const node = files.stat(path);
  if (node === undefined) return undefined;
  const { kind, mode, owner, group, bytes, target } = node;
  return {
    kind,
    mode,
    owner,
    group,
    size: bytes.byteLength,
    target: kind === "link" ? resolve(dirname(path), target) : undefined,
  };
}

/** Ignores access control lists and supplementary groups. */
function closedFolders({ files }: FakeMachine, { data, stats, user }: HostQuestion): string[] {
  const above = (path: string): string[] => (path === "/" ? [] : [path, ...above(dirname(path))]);
  const folders = new Set([data, ...stats].flatMap((path) => [path, files.place(path)]).flatMap(above));
  return [...folders].filter((path) => {
    const { kind, mode = "", owner, group } = files.stat(path) ?? {};
    const isOpen = [owner === user, group === user, true].some((isIn, at) => isIn && Number(mode[at + 1]) % 2 === 1);
    return kind === "dir" && !isOpen;
  });
}

const pathsIn = ({ files }: FakeMachine, folder: string, prefix: string): string[] =>
  files
    .names(folder)
    .filter((name) => name.startsWith(prefix))
    .map((name) => join(folder, name));

const sealedIn = (machine: FakeMachine, folder: string | undefined): string[] =>
  folder === undefined
    ? []
    : pathsIn(machine, folder, "etcd-v").filter((path) => machine.files.text(join(path, "manifest")) !== undefined);

function unitsNaming(machine: FakeMachine, { binaries, service }: HostQuestion): Reachable["binaryUsers"] {
  if (sealedIn(machine, binaries).length === 0) return [];
  return pathsIn(machine, dirname(service.unitPath), "")
    .filter((path) => path.endsWith(".service") && machine.files.text(path)?.includes(`${binaries}/`) === true)
    .map((unit) => ({ unit }));
}

function sealOf({ files }: FakeMachine, path: string): string | undefined {
  const manifest = files.text(join(path, "manifest"));
  if (manifest === undefined) return undefined;
  const whole = manifest.split("\n").every((line) => {
    const [digest, name = ""] = line.split(" ");
    return sha256Of(files.read(join(path, name)) ?? "") === digest && files.stat(join(path, name))?.mode === "0755";
  });
  return whole ? sha256Of(manifest) : "damaged";
}

function ownListeners({ supervisor: { process } }: FakeMachine, { ports }: HostQuestion): Reachable["listeners"] {
  if (process === undefined) return [];
  const { client, peer } = process.listen;
  const own = [...client, ...peer].map((url) => new URL(url)).filter(({ port }) => ports.includes(Number(port)));
  return own.map(({ port }) => ({
    port: Number(port),
    pid: process.pid,
    command: "etcd",
  }));
}
