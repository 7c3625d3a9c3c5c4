/**
 * etcd's API. Each member has one connection, no call is retried, and 64-bit numbers are exact. The real implementation
 * uses gRPC, the tests use a fake, and both pass the same contract suite. Only a call whose token etcd has refused is
 * sent again, after a new login.
 */
import type { Grant } from "../../cluster-file/grant.ts";
import type { ListedMember } from "../../cluster-file/spec.ts";
import type { KeyClient, KeyReading } from "./keys/api.ts";

export interface Cluster {
  /** The client API of the member that serves this URL. Connects on first use. */
  member(clientUrl: string): Member;
  /** The same member without TLS, for a cluster that is changing to TLS and may still serve plaintext. */
  plaintext?(clientUrl: string): Member | undefined;
  /**
   * Whether the peer listener serves: GET /members answers 200 (etcdhttp/peer.go), or, when the operator's
   * certificate names hosts or is no peer's, the TLS handshake succeeds. Never throws.
   */
  peerServes(peerUrl: string, deadline: number): Promise<boolean>;
  /** Why the last TLS handshake with this peer listener failed; undefined when none did. */
  peerTlsError(peerUrl: string): string | undefined;
  /** Peer connections of the member at this client URL; undefined when its metrics are unreadable. Never throws. */
  peerLinks(clientUrl: string, deadline: number): Promise<readonly PeerLink[] | undefined>;
  /** What listens at a client URL whose calls fail; undefined when that cannot be told. Never throws. */
  listenerAt?(clientUrl: string, deadline: number): Promise<Listener | undefined>;
  /** Makes the next call to this member, or to each one, open a new connection. Calls under way go on. */
  dialAnew?(clientUrl?: string): void;
  close(): Promise<void>;
}

/**
 * tls, plaintext: the port uses this, and the URL has the other scheme. foreign: it answers, but not as etcd does.
 * silent, closing: it accepts connections, and then sends nothing or closes them.
 * dropping: an attempt to connect is neither accepted nor refused.
 */
export type Listener =
  | "peer-port"
  | "tls"
  | "plaintext"
  | "etcd-without-grpc"
  | "foreign"
  | "silent"
  | "closing"
  | "dropping";

/** What one member reports of its connection to one peer. IDs are lower-case hex without leading zeros. */
export interface PeerLink {
  readonly from: string;
  readonly to: string;
  /** One of the two members has dialled the other, and since then no dial, read or write has failed on this side. */
  readonly active: boolean;
  /** How often the connection failed after it was active, since the process started. */
  readonly disconnects: number;
}

/** Deadlines are milliseconds from now. Calls reject with EtcdError. IDs are lower-case hex without leading zeros. */
export interface Member {
  /** Waits until the connection is open, and opens it when needed. @throws EtcdError with `sent` false */
  connect(deadline: number): Promise<void>;
  /**
   * Reads the key "health" linearizably. That shows a quorum, but not that the member can commit. Only the read is
   * timed; the deadline also covers connecting, where that is needed.
   */
  proveQuorum(deadline: number): Promise<{ tookMilliseconds: number }>;
  status(deadline: number): Promise<MemberStatus>;
  /** undefined when they cannot be read, as behind a proxy that forwards only gRPC. Never throws. */
  metrics?(deadline: number): Promise<MemberMetrics | undefined>;
  /** What a client of the v2 API or of the HTTP gateway gets for a read; undefined without an answer. Never throws. */
  httpAnswer?(api: "v2" | "gateway", deadline: number): Promise<HttpAnswer | undefined>;
  /** The program and arguments of its process; undefined when it does not tell them. Never throws. */
  commandLine?(deadline: number): Promise<readonly string[] | undefined>;
  memberList(deadline: number, linearizable?: boolean): Promise<MemberListing>;
  /** A Raft proposal that changes nothing. The member answers when it has applied it. */
  alarms(deadline: number): Promise<readonly Alarm[]>;
  moveLeader(toMemberId: string, deadline: number): Promise<void>;
  /** Changes of the member list. Each is one raft entry, and rejects with etcd's own error when etcd refuses it. */
  addLearner(peerUrls: string | readonly string[], deadline: number): Promise<void>;
  addVoter?(peerUrls: string | readonly string[], deadline: number): Promise<void>;
  promoteMember(memberId: string, deadline: number): Promise<void>;
  removeMember(memberId: string, deadline: number): Promise<void>;
  updateMember(memberId: string, peerUrl: string, deadline: number): Promise<void>;
  /** 3.6+: checks, allows or cancels a downgrade of the cluster to a line (MAJOR.MINOR). */
  downgrade(action: "validate" | "enable" | "cancel", line: string, deadline: number): Promise<void>;
  /** Blocks this member while its database is defragmented. */
  defragment(deadline: number): Promise<void>;
  /** The same for a URL that may lead to other members: unless the one with this ID answers there, nothing is sent. */
  defragmentOnly?(memberId: string, deadline: number): Promise<void>;
  /** Hash of all keys up to a revision (0n: the newest). */
  hashKv(revision: bigint, deadline: number): Promise<KvHash>;
  /**
   * Compact history up to this revision, on all members; returns when this member has removed it from its disk. For a
   * revision that is compacted already it rejects, also only then. Ask `isRewriteAt` first.
   */
  compact(revision: bigint, deadline: number): Promise<void>;
  /** Whether this member has compacted everything before this revision. */
  isCompacted(revision: bigint, deadline: number): Promise<boolean>;
  /** The answer to `isRewriteAt`, from a client that cannot watch. */
  rewritesKeysAt?(revision: bigint, deadline: number): Promise<boolean>;
  /** Reads this member's own keys and values, up to 128 MiB. @returns whether that were all */
  readKeys?(reading: KeyReading): Promise<boolean>;
  disarm(alarm: Alarm, deadline: number): Promise<void>;
  readonly auth: MemberAuth;
  /** Keys, leases and watches, over the same connection. Their code is loaded at the first call. */
  keys(): Promise<KeyClient>;
  /** The keys of the v2 API, which no snapshot has, in the order of their paths; undefined when it is not served. */
  v2Keys?(deadline: number): Promise<V2Key[] | undefined>;
  /**
   * Streams the database, followed by its SHA-256. The signal aborts the stream.
   * @param check false leaves the check of that digest to the caller
   */
  snapshot(signal?: AbortSignal, check?: boolean): AsyncIterable<Uint8Array>;
  /**
   * The members in this member's v3 store, which may differ from its member list. They are read from a whole snapshot,
   * which is transferred but not stored.
   * @throws RangeError when the snapshot is not an etcd database
   */
  storedMembers(signal?: AbortSignal): Promise<StoredMembers>;
}

/** IDs are lower-case hex without leading zeros. */
export interface StoredMembers {
  readonly members: readonly { readonly id: string; readonly isLearner: boolean }[];
  /** Removed members: etcd 3.6 and later rejects a member with such an ID. */
  readonly removed: readonly string[];
}

/** All calls go through consensus, even reads. With authentication enabled, they need a user with the role root. */
export interface MemberAuth {
  /** Whether authentication is enabled. */
  isEnabled(deadline: number): Promise<boolean>;
  roles(deadline: number): Promise<readonly string[]>;
  /** Permissions of a role; empty for root, which has all permissions. */
  grants(role: string, deadline: number): Promise<readonly Grant[]>;
  users(deadline: number): Promise<readonly string[]>;
  /** Roles of a user. */
  rolesOf(user: string, deadline: number): Promise<readonly string[]>;
  /** Makes one change, or checks one password. */
  change(change: AuthChange, deadline: number): Promise<void>;
}

export type AuthChange =
  | { readonly what: "add-role" | "drop-role"; readonly role: string }
  /** A new grant replaces the one that the role has for the same keys. */
  | { readonly what: "grant" | "revoke"; readonly role: string; readonly grant: Grant }
  /** password undefined: the user can log in only with a certificate of this name, and can never get a password. */
  | { readonly what: "add-user"; readonly user: string; readonly password: string | undefined }
  | { readonly what: "drop-user"; readonly user: string }
  | { readonly what: "give-role" | "take-role"; readonly user: string; readonly role: string }
  /** authenticate: only checks the password, and rejects when it is wrong. Needs authentication to be enabled. */
  | { readonly what: "set-password" | "authenticate"; readonly user: string; readonly password: string }
  | { readonly what: "enable" | "disable" };

/** A key or a directory of the v2 API. */
export interface V2Key {
  /** Such as "/kubernetes/network/config". */
  readonly path: string;
  /** Absent in a directory. */
  readonly value?: string | undefined;
  /** Seconds that are left; absent when it never expires. */
  readonly ttl?: number | undefined;
  readonly createdIndex: number;
  readonly modifiedIndex: number;
}

export interface HttpAnswer {
  readonly status: number;
  /** The beginning of the body of an error. */
  readonly error?: string | undefined;
}

export interface KvHash {
  readonly hash: number;
  readonly compactRevision: bigint;
}

export interface MemberStatus {
  readonly clusterId: string;
  readonly memberId: string;
  readonly version: string;
  readonly dbSize: bigint;
  /** 3.4+; 0n when the server does not report it. `completeStatus` has it for more versions. */
  readonly dbSizeInUse: bigint;
  /** 3.6+; 0n when the server does not report it, negative without a quota. `completeStatus` has it for more. */
  readonly dbSizeQuota: bigint;
  /** "0" when the member knows no leader. */
  readonly leaderId: string;
  readonly raftTerm: bigint;
  readonly raftIndex: bigint;
  /** 3.4+; 0n when the server does not report it. */
  readonly raftAppliedIndex: bigint;
  readonly revision: bigint;
  readonly isLearner: boolean;
  /** Always empty before 3.4, also under an alarm. */
  readonly errors: readonly string[];
  readonly storageVersion: string;
  /** 3.6+: target of the current downgrade (MAJOR.MINOR); "" when there is none. */
  readonly downgradeTarget: string;
  /** Time from the request to the response, without connecting. */
  readonly tookMilliseconds: number;
}

/** What a member reports at /metrics. undefined: this version does not report it. */
export interface MemberMetrics {
  /** The quota that the process runs with, in bytes; negative when it has none. */
  readonly quotaBytes: bigint | undefined;
  readonly dbSizeInUse: bigint | undefined;
  /** Every finite sample, by its name and labels as etcd prints them, such as `etcd_server_has_leader`. */
  readonly values: ReadonlyMap<string, number>;
}

export interface MemberListing {
  readonly clusterId: string;
  readonly members: readonly ListedMember[];
}

export type { ListedMember };

/** `etcd grpc-proxy` lists itself and its fellows, without IDs, in place of the members. */
export const isProxyListing = ({ members }: MemberListing): boolean => members.every(({ id }) => id === "0");

export interface Alarm {
  readonly memberId: string;
  readonly kind: "NOSPACE" | "CORRUPT" | "UNKNOWN";
}

/** "URL: REASON", for code that names the endpoint itself. */
export interface EtcdMessage {
  readonly url?: string;
  readonly reason: string;
}

/** The failure of a call. `kind` is decided by status code or system error, never by text. */
export class EtcdError extends Error {
  readonly kind: "unreachable" | "refused" | "tls" | "deadline" | "status";
  /** gRPC status code number when kind is "status". */
  readonly status: number | undefined;
  /** False only when the request was certainly not sent, so that etcd cannot have applied any of it. */
  readonly sent: boolean;
  readonly #parts: EtcdMessage;

  constructor(kind: EtcdError["kind"], message: string | EtcdMessage, status?: number, cause?: unknown, sent = true) {
    const parts = typeof message === "string" ? { reason: message } : message;
    super(
      parts.url === undefined ? parts.reason : `${parts.url}: ${parts.reason}`,
      cause === undefined ? undefined : { cause },
    );
    this.#parts = parts;
    this.name = "EtcdError";
    this.kind = kind;
    this.status = status;
    this.sent = sent;
  }

  get parts(): EtcdMessage {
    return this.#parts;
  }
}

/** Codes in the `cause` of an EtcdError, beside those of Node. */
export const failureCodes = {
  /** The server answers, but has no API of etcd. */
  notEtcd: "ERR_NOT_ETCD",
  /** The member answers, but did not complete a login by password in time. The cause has `isLeaderless` too. */
  loginStalled: "ERR_LOGIN_STALLED",
} as const;

/** For `catch`: returns `answer` for an EtcdError. Any other error is a bug in quorate and is thrown again. */
export const ifEtcdFails =
  <const T>(answer: T) =>
  (error: unknown): T => {
    if (!(error instanceof EtcdError)) throw error;
    return answer;
  };

/** For `catch`: returns an EtcdError as a value. Any other error is a bug in quorate and is thrown again. */
export function asEtcdError(error: unknown): EtcdError {
  if (error instanceof EtcdError) return error;
  throw error;
}

/**
 * Finds the local socket that forwards to an address, or another IP address to dial; undefined: dial it as it is.
 * @param isLasting for the connection that carries the calls, and not for a single request or a probe
 */
export type Through = (
  address: { readonly host: string; readonly port: number },
  isLasting?: boolean,
) => Promise<string | undefined>;

/** Before 3.4, a status has no errors and alarms, no applied index and no size in use. */
export const hasFullStatus = ({ version }: Pick<MemberStatus, "version">): boolean => !/^3\.[0-3]\./.test(version);

/**
 * Fills in from the member's metrics what its status lacks: the quota before 3.6, and the size in use before 3.4. What
 * the metrics lack too stays 0n, which means unknown. Never throws.
 */
export async function completeStatus(member: Member, status: MemberStatus, deadline: number): Promise<MemberStatus> {
  if (status.dbSizeQuota !== 0n && status.dbSizeInUse !== 0n) return status;
  const metrics = await member.metrics?.(deadline).catch(ifEtcdFails(undefined));
  return {
    ...status,
    dbSizeQuota: status.dbSizeQuota === 0n ? (metrics?.quotaBytes ?? 0n) : status.dbSizeQuota,
    dbSizeInUse: status.dbSizeInUse === 0n ? (metrics?.dbSizeInUse ?? 0n) : status.dbSizeInUse,
  };
}

/** Whether this revision deletes a key and writes it again. A compaction at it destroys that key's value. */
export async function isRewriteAt(member: Member, revision: bigint, deadline: number): Promise<boolean> {
  if (member.rewritesKeysAt !== undefined) return member.rewritesKeysAt(revision, deadline);
  const { rewritesKeysAt } = await import("./keys/rewrites.ts");
  return rewritesKeysAt(await member.keys(), revision, deadline);
}

/** HashKV up to a revision, also when that is both the newest and the compacted one, as after a restore. */
export const hashAt = (member: Member, revision: bigint, deadline: number): Promise<KvHash> =>
  member.hashKv(revision, deadline).catch(async (error: unknown) => {
    const isNewest = async (): Promise<boolean> => (await member.status(deadline)).revision === revision;
    if (asEtcdError(error).kind !== "status" || !(await isNewest())) throw error;
    // Most versions hash the revision of the last compaction only when they are asked for the newest one.
    const newest = await member.hashKv(0n, deadline);
    if (await isNewest()) return newest;
    throw error;
  });
