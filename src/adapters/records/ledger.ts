import type { MemberSpec, ListedMember } from "../../cluster-file/spec.ts";
import type { NotesByMember } from "../../cluster-file/start-script.ts";
import type { NeededUser } from "../../cluster-file/needed-user.ts";
import type { PasswordDigest } from "../pki/passwords.ts";
import type { DrillReport } from "./drill-report.ts";
import type { ClientLeaf } from "../pki/client-issuer.ts";
import type { AppliedFile, SeenChanges } from "./applied-file.ts";

/** The operator's durable records of one cluster: its ID, version and members, and the journal of every run. */
export interface Ledger {
  /** The cluster that was created, as recorded; undefined when none is recorded. */
  formed(): Promise<Formed | undefined>;
  recordFormed(formed: Formed): Promise<void>;
  /** The version that quorate chose because the cluster file names none. */
  chosenVersion(): Promise<string | undefined>;
  recordVersion(version: string): Promise<void>;
  /** Every member as quorate last put it on a host, until the member is removed and its host is clean. */
  knownMembers(): Promise<readonly MemberSpec[]>;
  recordKnownMembers(members: readonly MemberSpec[]): Promise<void>;
  /** Every host and path where a member was placed, until the cluster is destroyed or the member moves its data. */
  places(): Promise<readonly MemberSpec[]>;
  recordPlaces(places: readonly MemberSpec[]): Promise<void>;
  /** Members of the last known member list whose hosts neither the cluster file nor the records name. */
  unexpectedMembers(): Promise<readonly ListedMember[]>;
  recordUnexpectedMembers(members: readonly ListedMember[]): Promise<void>;
  /** The notes of start scripts that were last seen beside each member's data. */
  scriptNotes(): Promise<NotesByMember>;
  recordScriptNotes(notes: NotesByMember): Promise<void>;
  /** What `quorate export` has given to clients. */
  exports(): Promise<readonly ExportRecord[]>;
  recordExports(exports: readonly ExportRecord[]): Promise<void>;
  clients(): Promise<readonly ClientRecord[]>;
  recordClients(clients: readonly ClientRecord[]): Promise<void>;
  /** The cluster file that was applied last, as far as this machine or a copy that counts says. */
  appliedFile(): Promise<AppliedFile | undefined>;
  recordAppliedFile(applied: AppliedFile): Promise<void>;
  /** The applied changes that this machine's cluster file has had. They are neither shared nor exported. */
  seenChanges(): Promise<SeenChanges>;
  recordSeenChanges(seen: SeenChanges): Promise<void>;
  /** Saved snapshots of the database, oldest first. */
  snapshots(): Promise<readonly SavedSnapshot[]>;
  /**
   * Save a snapshot of the database under a label, completely or not at all.
   * @throws the stream's errors; QuorateError E_JOURNAL when the file cannot be written, E_SNAPSHOT when it is
   * incomplete
   */
  saveSnapshot(label: string, stream: AsyncIterable<Uint8Array>): Promise<void>;
  /**
   * Encrypts the snapshots that were saved in clear since this machine could not have read them back. Call it once no
   * run needs them. It warns of a failure, and never rejects.
   */
  sealSnapshots(): Promise<void>;
  /** Reports of drills, newest first. */
  drills(): Promise<readonly DrillReport[]>;
  recordDrills(reports: readonly DrillReport[]): Promise<void>;
  /** Append lines to a run's journal and sync them. The first line of a run creates it. */
  append(run: string, lines: readonly string[]): Promise<void>;
  runs(): Promise<readonly string[]>;
  read(run: string): Promise<string>;
  /** Delete the records of the cluster, its certificates and its keys. Journals, backups and their signing key stay. */
  forget(): Promise<void>;
}

/** An export for a client, with the options that it was made with. */
export interface ExportRecord {
  readonly client: string;
  /** The directory is relative to the records, so that they can move to another machine. */
  readonly out?: string | undefined;
  readonly hostDir?: string | undefined;
  readonly etcdUser?: string | undefined;
  readonly scope?: string | undefined;
  /** What the client got is unknown if an earlier release made the export. */
  readonly given?: {
    readonly endpoints: readonly string[];
    readonly user: NeededUser;
    readonly password?: PasswordDigest | undefined;
    /** The CAs are fingerprints, as in `TrustAnchors`. */
    readonly cas: readonly string[];
    /** This CA has issued the certificate in the export, if that has one. */
    readonly issuer?: string | undefined;
    /** The certificate is absent if quorate has issued none. */
    readonly certificate?: { readonly commonName: string; readonly names: readonly string[] } | undefined;
  };
  /** The client is gone. Its entry stays, since its certificate would otherwise count as an earlier export. */
  readonly isForgotten?: true;
}

export interface SavedSnapshot {
  readonly label: string;
  /** Absolute path. */
  readonly path: string;
  /** Bytes. */
  readonly size: number;
  /** Milliseconds since the epoch. */
  readonly at: number;
}

/** The data that a restore has taken from the backup locations. Revisions are decimal. */
export interface RestoredPoint {
  readonly backup: string;
  readonly revision: string;
  readonly bumpedTo: string;
  /** When the restore began, in milliseconds since the epoch. */
  readonly at: number;
}

export interface Formed {
  readonly clusterId: string;
  /** Revision (decimal) at which a restored cluster began. */
  readonly bumpedTo?: string;
  /** What the last restore has chosen. The hosts record that too, but may be lost. */
  readonly restored?: RestoredPoint | undefined;
  /** The restore that made this cluster has not reported its end, so running it again must not restore again. */
  readonly unreported?: true;
  /** Exact version that every member ran after the last successful run. */
  readonly version?: string;
  /** The member list, as the last run has seen it. */
  readonly members?: readonly ListedMember[];
  /** Text of the record of the latest recovery. */
  readonly recovery?: string;
  /** ISO 8601. */
  readonly at: string;
}

/** An endpoint that leads to a member from a client's host, but is not that member's URL. Loopback is an example. */
export interface EndpointAlias {
  readonly url: string;
  readonly member: string;
  /** The address of the member's host at which the connection arrives. */
  readonly address: string;
}

/** What a listed client used when a run last saw it. CAs are fingerprints, joined with "+". Undefined is unknown. */
export interface ClientRecord {
  readonly name: string;
  /** Those of its endpoints that are a member's: by the member's URL, or by an alias. */
  readonly endpoints: readonly string[];
  readonly aliases?: readonly EndpointAlias[] | undefined;
  /** The members' URLs that it is taken to reach through a balancer, or by settings that are unknown. */
  readonly presumed: readonly string[];
  /** The endpoints of each entry of `--etcd-servers-overrides`. */
  readonly overrides: readonly (readonly string[])[];
  readonly cas: string | undefined;
  readonly certificate: (Pick<ClientLeaf, "names" | "state"> & Readonly<Record<"issuer" | "user", string>>) | undefined;
}

/** Absolute paths. */
export interface KeyFiles {
  readonly identities?: readonly string[] | undefined;
  readonly passphraseFile?: string | undefined;
}

/** Encrypts one snapshot. */
export interface Seal {
  /** Absent when this machine has no key. */
  readonly keyFiles?: KeyFiles;
  encrypt(snapshot: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array>;
  /** Whether this is a whole snapshot, once it is decrypted. */
  isWhole(file: AsyncIterable<Uint8Array>): Promise<boolean>;
}

/** Present where the cluster's backups are encrypted. */
export interface Sealer {
  /** @returns the reason instead, when this machine could not decrypt the snapshot */
  open(): Promise<Seal | string>;
  /** Encrypts for the keys of the backups, whether or not this machine has one. @throws QuorateError E_BACKUP_KEY */
  openForOthers(): Promise<Seal>;
  warn(line: string): void;
}
