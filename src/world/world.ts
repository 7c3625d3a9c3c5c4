/**
 * The outside things that quorate works on, as narrow interfaces. Types only: the real adapters live in host/, etcd/,
 * pki/ and release/ and are named in open.ts alone; tests put a fake world in their place.
 */
import type { ScratchEtcd, Store } from "../data/backup/store.ts";
import type { Cluster, Member, Through, V2Key } from "../adapters/etcd/cluster.ts";
import type { Container, Host, Route } from "../adapters/host/host.ts";
import type { Authority, ClientIdentity } from "../adapters/pki/authority.ts";
import type { ClientIssuer } from "../adapters/pki/client-issuer.ts";
import type { HostClocks } from "../adapters/pki/host-clocks.ts";
import type { OwnProgram, Release } from "../adapters/release/release.ts";
import type { Passwords } from "../adapters/pki/passwords.ts";
import type { Ledger, Sealer } from "../adapters/records/ledger.ts";
import type { SharedRecords } from "../adapters/records/shared/shared-records.ts";
import type { MemberSpec } from "../cluster-file/spec.ts";
import type {
  DatabaseCopies,
  Joining,
  Salvaged,
  SalvagedFile,
  SalvageOrder,
  Workplace,
} from "../data/salvage/order.ts";
import type { Clock } from "../base/time/clock.ts";
import type { ListedClient } from "../cluster-file/clients/listed-client.ts";

/** The part of the world that is needed to read and prove backups. */
export type BackupWorld = Pick<World, "backups" | "scratchEtcd" | "clock">;

/** The part of the world that a `Connection` gives. A whole world has it too. */
export interface ConnectionWorld extends Pick<
  World,
  "cluster" | "through" | "peerThrough" | "clock" | "openNode" | "containers"
> {
  authority: ClientTrust;
  /** Absent without a cluster file. */
  ledger?: Pick<Ledger, "knownMembers" | "runs" | "read">;
}

/** What a job gets with a connection, whether that is from a cluster file or not. */
export interface ConnectedWorld extends ConnectionWorld, BackupWorld {
  /**
   * The ID that the endpoints report. When none answers, it is the one that was last seen there.
   * @throws QuorateError E_NOT_SERVING when it is unknown; E_USAGE for endpoints of several clusters
   */
  clusterId(): Promise<string>;
  /**
   * The folder for records and the signing key: that of the file, or else the one for the cluster's ID in the user's
   * state folder. It may not exist yet.
   * @throws QuorateError as `clusterId`
   */
  recordsFolder(): Promise<string>;
  /** Encrypts the snapshots that are saved there; absent unless the backups are encrypted. */
  readonly sealer?: Sealer | undefined;
}

/** What a client has of an authority. It issues nothing. The members' certificates need the operator's records. */
export interface ClientTrust extends Pick<Authority, "trusted">, Partial<Pick<Authority, "stored" | "ownCertificate">> {
  /** undefined when there is neither a CA nor a client certificate. */
  storedClient(): Promise<ClientPem | undefined>;
}

/** PEM texts. Without `ca`, the system's CAs are trusted; without `cert` and `key`, no certificate is presented. */
export type ClientPem = Partial<Pick<ClientIdentity, "ca" | "cert" | "key" | "files">>;

export interface World {
  /** The host of a member, by the member's name. Connects on first use. */
  host(member: string): Host;
  cluster: Cluster;
  authority: Authority;
  /** Only for members that were found, whose `authority` has nothing: the certificate that quorate shows them. */
  foundLogin?: ClientTrust;
  release: Release;
  ledger: Ledger;
  /** Only with a cluster file whose members do not live inside this machine's records. */
  shared?: SharedRecords;
  /** The clocks by which the authority judges what is due, and whether it may sign. */
  hostClocks?: HostClocks;
  /** A flag or the cluster file allows secrets to go to hosts where sudo records its input. */
  acceptsLoggedInput?: boolean;
  passwords: Passwords;
  /** The vaults and their keys. Opened on first use. */
  backups(): Promise<Store>;
  /**
   * Restore a snapshot file of this machine into a throw-away etcd, and wait until it serves. Its leases run from then.
   * @param snapshot absolute path; the file is not changed. A copy of a data directory is started as it is, alone
   * @param flags more flags for etcd, which override the usual ones
   * @param restoreFlags more flags for `snapshot restore`
   * @param v2Keys to be served by the v2 API
   * @throws QuorateError E_SCRATCH_ETCD, E_RELEASE_*
   */
  scratchEtcd(
    snapshot: string,
    version: string,
    flags?: readonly string[],
    restoreFlags?: readonly string[],
    v2Keys?: readonly V2Key[],
  ): Promise<ScratchEtcd>;
  /**
   * Make the data of a cluster of one on this machine, from the files of a member, which are only read.
   * @param copyDatabase writes the member's database to a file, for one whose own file keeps changing
   * @param copies what a survey has fetched already
   * @throws QuorateError E_CHANGED, E_HOST_*, E_RELEASE_*, E_SCRATCH_ETCD, E_SNAPSHOT
   */
  salvage?(
    member: MemberSpec,
    order: SalvageOrder,
    copyDatabase?: (to: string) => Promise<void>,
    copies?: DatabaseCopies,
  ): Promise<Salvaged>;
  /**
   * The same, but the database is copied, checked and changed on the member's host, where it lasts until `remove`.
   * @returns undefined where that is impossible or fails, as for damaged data
   */
  salvageOnHost?(
    member: MemberSpec,
    order: SalvageOrder,
    workplace: Workplace,
    copies?: DatabaseCopies,
  ): Promise<Salvaged | undefined>;
  /**
   * Make a new member's data on this machine, from a snapshot of another. The files exist while `use` runs.
   * @throws QuorateError E_CHANGED, E_SNAPSHOT
   */
  withJoiningData?(
    source: Member,
    joining: Joining,
    use: (files: readonly SalvagedFile[]) => Promise<void>,
  ): Promise<void>;
  /** Path of the local socket for this port; undefined when it is reached directly. @throws QuorateError E_SSH_* */
  through?: Through;
  /** Takes its place for peer ports, which the hosts dial; absent where no host is reached with ssh. */
  peerThrough?: Through;
  /** Only with a cluster file: tries the tunnel to this member's client port. @throws QuorateError E_CANNOT_ASK */
  tryTunnel?(member: MemberSpec): Promise<void>;
  /** Try a TCP connection from this machine, without a tunnel. Never throws. */
  dialPort?(address: string, port: number): Promise<Route["connection"]>;
  /** Check that this member could be reached if it were fenced. @throws QuorateError E_FENCE */
  checkFence?(member: string): Promise<void>;
  /** Only for a cluster of kubeadm: a connection of its own to a node, which the caller closes. */
  openNode?: (member: MemberSpec) => Promise<Host>;
  /** Only where the cluster file lists clients. */
  clients?: ListedClients;
  /** Only for members in containers or pods. */
  containers?: Containers;
  /** Only while a cluster of kubeadm is restored. */
  nodeMaker?: NodeMaker;
  /** Only during a run: what is installed in place of a release, from the member's own host. */
  ownPrograms?: (member: string, version: string) => readonly OwnProgram[] | undefined;
  /** Only while keys are restored or imported. */
  keyWriter?: KeyWriter;
  /** Only during a drill. */
  lookout?: Lookout;
  clock: Clock;
  close(): Promise<void>;
}

export interface ListedClients extends ClientIssuer {
  /** Connects on first use. */
  hostOf(client: ListedClient): Host;
}

/** Watches the other members while one has the fault of a drill. */
export interface Lookout {
  /** Resolves after that many milliseconds, or earlier when the fault has to end. */
  whileFaultLasts(milliseconds: number): Promise<void>;
}

/** By the member's name. */
export interface Containers {
  of(member: string): Container;
  /** For a member with a volume. Its helper starts at first use, and is removed when the caller closes the host. */
  openHost(member: string): Host;
}

/** Has the values of the keys that a plan writes. They may be secrets, so the plan itself does not contain them. */
export interface KeyWriter {
  /** @throws QuorateError E_KEYS_CHANGED, E_KEYS_WRITE */
  write(member: Member, progress: (bytes: number, total: number) => void): Promise<void>;
  /** The planned keys that are not as desired at this member. @throws QuorateError E_KEYS_READ */
  unwritten(member: Member): Promise<readonly string[]>;
}

/** Has the control plane's files of a backup. They are secrets, so the plan itself does not contain them. */
export interface NodeMaker {
  /** That of the node which was saved. @throws QuorateError E_CONTROL_PLANE_FILES */
  etcdManifest(): Promise<string>;
  /** @throws QuorateError E_NEW_NODE, or the error of the host */
  make(member: MemberSpec): Promise<void>;
}
