/** What is to be made of one member's files, and the result. Types only. */
import type { ListedMember } from "../../adapters/etcd/cluster.ts";
import type { ChangedBlocks } from "../../adapters/host/action.ts";
import type { Coordination, ExactChoice } from "../coordination/coordination.ts";
import type { UserChanges } from "../../adapters/pki/user-changes.ts";
import type { AuthData } from "../../adapters/etcd/database/auth-values.ts";
import type { UserDifference } from "./user-differences.ts";
import type { HostEtcd } from "../../adapters/host/work-copy/actions.ts";

/** A member that has been added, and has never started. */
export interface Joining {
  readonly clusterId: string;
  readonly memberId: string;
  /** The member list that has it. */
  readonly listed: readonly ListedMember[];
}

/** Plain data, since it is part of a plan. Numbers are decimal. */
export interface SalvageOrder {
  readonly version: string;
  readonly clusterId: string;
  readonly memberId: string;
  /** Names in `member/snap`; undefined where the member has no sound one. */
  readonly database: string | undefined;
  readonly snapshot: string | undefined;
  /** The database has lost pages, and is mended first. */
  readonly mends?: true | undefined;
  /** Index of the last entry to keep. */
  readonly keep: string;
  /** The log has requests of the v2 API after the snapshot, and no gap. */
  readonly replaysV2: boolean;
  /** The revision that was surveyed. */
  readonly revision: string;
  /** "0" for none. */
  readonly bumpTo: string;
  readonly term: string;
  /** The Raft index at which the cluster continues, if that is beyond `keep`. */
  readonly index?: string | undefined;
  /** IDs of members that the new cluster must refuse. */
  readonly removed: readonly string[];
  /** Writes may be lost, so the data may name a leader of the past. Without this, no key is judged or changed. */
  readonly setsBack?: ExactChoice;
  /** The data gets those that it lacks. They have hashes, so the order in a plan is without them. */
  readonly userChanges?: UserChanges;
  /** Data without authentication gets it. The order in a plan is without this too. */
  readonly laterAuth?: LaterAuth | undefined;
}

export interface Amended {
  readonly data: AuthData;
  /** Users who cannot log in with a password yet, since theirs cannot be read. */
  readonly unset: readonly string[];
}

/** Authentication was on after the survivor's last entry. */
export interface LaterAuth {
  /** What has shown that, such as "the records". */
  readonly witness: string;
  /** @param stored the survivor's users @returns those that replace them */
  usersFor(stored: AuthData): Promise<Amended>;
}

/** A survivor's data has got the authentication that it lacked. */
export type EnabledAuth = Pick<LaterAuth, "witness"> & Pick<Amended, "unset">;

/** Where on its host a copy of a member's database is made, and which etcd runs on it there. */
export interface Workplace {
  /** The beginning of the path of the copy's directory. */
  readonly stem: string;
  readonly etcd: HostEtcd;
}

/** A file of this machine. */
export interface SalvagedFile {
  readonly folder: "snap" | "wal";
  readonly name: string;
  readonly file: string;
  readonly length: number;
  /** Only for a file that is sent to another machine. */
  readonly sha256: string | undefined;
  /** Where it differs little from a file that the member's host has at the path `base`. */
  readonly difference?: { readonly base: string; readonly changes: ChangedBlocks } | undefined;
}

/** The data of a cluster of one. */
export interface Salvaged extends Omit<NewData, "files"> {
  readonly files: readonly SalvagedFile[];
}

/** What is to replace the members' data: from a backup, or from a survivor. */
export interface NewData {
  /** By member. */
  readonly files: Readonly<Record<string, readonly SalvagedFile[]>>;
  /** The directory on the survivor's host that has the database, and its bytes. `files` has only the others then. */
  readonly workCopy?: { readonly directory: string; readonly length: number } | undefined;
  /** A survivor's checked and unmended database, or a backup that was restore-tested with the version to run. */
  readonly isSound?: boolean | undefined;
  /** The keys are judged only for an order that sets the cluster back. */
  readonly coordination?: Coordination | undefined;
  /** In place of `coordination`: there are leases and no keys of Patroni, and the keys were not fetched. */
  readonly hasUnlistedLeases?: true | undefined;
  /** How the records have amended a survivor's users. */
  readonly userDifferences?: readonly UserDifference[] | undefined;
  readonly enabledAuth?: EnabledAuth | undefined;
  /** Start a copy of the files in a throw-away etcd, and check it. @throws QuorateError E_SCRATCH_ETCD */
  tryOut(): Promise<void>;
  remove(): Promise<void>;
}

export interface RemoteDatabase {
  /** Names the member and the file. */
  readonly key: string;
  /** Its meta pages, which every transaction changes. */
  readHead(): Promise<Buffer>;
  fetch(to: string): Promise<void>;
}

export interface RemoteSegment {
  /** Names the member and the file. */
  readonly key: string;
  readonly isNewest: boolean;
  readonly readPart: (offset: number, length: number) => Promise<Uint8Array>;
  readonly streamFrom: (offset: number) => AsyncIterable<Uint8Array>;
}

/** The segments of WALs that were fetched from other machines. */
export interface SegmentCopies {
  /** Gives the whole segment, and fetches only what is not kept. */
  stream(segment: RemoteSegment): AsyncIterable<Uint8Array>;
  /** Says how many of the bytes that were streamed are whole records. Only those are used again. */
  keep(key: string, bytes: number): void;
}

/** The databases that were fetched from other machines. */
export interface DatabaseCopies {
  /** They outlast `close`. */
  readonly segments?: SegmentCopies | undefined;
  /** @param to in a work directory. It shares its bytes with the kept copy, so call `close` before changing it. */
  copy(database: RemoteDatabase, to: string): Promise<void>;
  /** Gives up all copies. It can be used again afterwards. */
  close(): Promise<void>;
}
