/**
 * The part of an observation that planning needs: plain values without secrets, serial numbers or sizes, so that two
 * sets of facts can be compared. Each kind of step defines how it changes the facts.
 */
import { invariant } from "../../base/errors/errors.ts";
import type { CrlCheck } from "../../adapters/pki/authority.ts";
import type { DataLayout } from "./data-layout.ts";
import type { MoveRecord } from "./held-unit.ts";
import type { PhasedRecord } from "./restore-record.ts";
import type { RecoveryRecord } from "./recovery-record.ts";
import type { ClientFacts } from "./clients/client-facts.ts";
import type { EtcdFlags } from "./clients/etcd-flags.ts";

export interface Facts {
  /** Cluster ID (hex) from the members, the operator's records or a member marker; "no" when none has one. */
  readonly formed: string;
  /** Raised alarms, such as "NOSPACE b" for member b; sorted. "UNKNOWN" when no member lists the raised alarms. */
  readonly alarms: readonly string[];
  /** Version (MAJOR.MINOR) of a downgrade that is enabled in etcd; "" when none is. */
  readonly downgrade: string;
  /** CAs that quorate trusts, as in TrustAnchors, joined with "+"; absent without TLS. */
  readonly trusted?: string | undefined;
  /** CAs of which one signs now, in the same format. */
  readonly signing?: string | undefined;
  /** Results of checks in this run; absent before the first. */
  readonly found?: Findings | undefined;
  /** Labels of the snapshots that were saved in the last hour. */
  readonly saved: readonly string[];
  /** Revision (decimal) up to which every member has compacted; absent when not observed. */
  readonly compactedTo?: string | undefined;
  /** Digest of the differences of keys that a plan has written; the final check reads the keys themselves. */
  readonly keysWritten?: string;
  /** Members whose database files are known to have next to no free space; absent when not observed. */
  readonly defragmented?: readonly string[] | undefined;
  /** A linearizable read was answered. Only observed without hosts, where members may not be seen. */
  readonly quorumProven?: true;
  /** Users and roles; absent when the file has no section `auth`, or they could not be read. */
  readonly auth?: AuthFacts | undefined;
  /** Authentication is on, and quorate's user does not have the role root. */
  readonly lacksRoot?: true | undefined;
  /** The latest recovery of this cluster; absent when there was none. */
  readonly recovery?: RecoveryRecord | undefined;
  /** The listed clients by name; absent when they were not observed. */
  readonly clients?: Readonly<Record<string, ClientFacts>> | undefined;
  /** `etcd.external` of kubeadm's ConfigMap. unread: no API server is ready to tell it. Absent when it cannot be read. */
  readonly externalEtcd?: EtcdFlags | "unread" | undefined;
  /** By name: desired members, and members that only the operator's records or etcd's member list have. */
  readonly members: Readonly<Record<string, MemberFacts>>;
}

/** Results of steps in this run that no observation shows. */
export interface Findings {
  /** Steps of a recovery that this run has done. */
  readonly copied?: true;
  readonly othersRemoved?: true;
  readonly survivorChecked?: true;
  readonly bumped?: true;
  readonly sameData?: true;
  /** CAs whose certificates all listeners accepted, and those whose certificates they showed; joined with "+". */
  readonly accepted?: string | undefined;
  readonly shown?: string | undefined;
  /** CAs with which all members were connected while trusting no other CA. */
  readonly alone?: string | undefined;
  /** Version (MAJOR.MINOR) for which the members in every v3 store have been compared with etcd's member list. */
  readonly comparedFor?: string | undefined;
  /** The same for the second comparison, right before the first member starts that version. */
  readonly comparedAgainFor?: string | undefined;
  /** Members whose hosts have passed the trial before a restore. */
  readonly tried?: readonly string[] | undefined;
  /** Token of the restore whose members were checked. */
  readonly restored?: string | undefined;
  /** Members whose data has no keys of the v2 API. */
  readonly withoutV2?: readonly string[] | undefined;
  /** Former members whose hosts will not return, according to the operator. */
  readonly forgotten?: readonly string[] | undefined;
  /** The member that the fault of a drill was inflicted on. */
  readonly drilled?: string | undefined;
  /** Members that were restarted without a new digest, such as at the operator's request. */
  readonly restarted?: readonly string[] | undefined;
  /** The stop of one member was recorded on the hosts. */
  readonly stopNoted?: true;
}

export interface AuthFacts {
  /** etcd user name of quorate's client certificate. */
  readonly self: string;
  readonly enabled: "yes" | "no";
  /** Permissions of each role as texts; sorted. */
  readonly roles: Readonly<Record<string, readonly string[]>>;
  readonly users: Readonly<Record<string, UserFacts>>;
}

export interface UserFacts {
  /** Sorted. */
  readonly roles: readonly string[];
  /** stale: not known to be the password in the cluster file. Users that are not in the file are "current". */
  readonly password: "current" | "stale";
  /** quorate has created it, and the cluster file no longer names it. */
  readonly isRetired?: true;
}

export type TriState = "yes" | "no" | "unknown";

export interface MemberFacts {
  /**
   * desired: the cluster file names the member. former: quorate installed the member, and the file no longer names it.
   * unexpected: only etcd's member list has the member, so nothing is known of its host.
   */
  readonly membership: "desired" | "former" | "unexpected";
  /** Not a member, but paths that one has used before; only when the cluster is destroyed. */
  readonly isPlace?: true | undefined;
  /** Whether the host answers. If not, all other facts about the host are unknown. */
  readonly reachable: TriState;
  /** Only in a plan: the host answers, but cannot be written, so the rules see it as one that is off. It can be stopped. */
  readonly isLeftAlone?: true | undefined;
  /** GOARCH; "" when unknown. */
  readonly arch: string;
  readonly user: TriState;
  /** Path → "0700 etcd:etcd"; absent paths have no entry. */
  readonly directories: Readonly<Record<string, string>>;
  /**
   * By version: "sealed" when the files match their manifest, "damaged" when they do not, "unchecked" when the
   * observation did not ask for this version.
   */
  readonly releases: Readonly<Record<string, "sealed" | "damaged" | "unchecked">>;
  /** Other units and processes that use the binaries folder, as texts; absent when there are none. */
  readonly sharedWith?: readonly string[] | undefined;
  /**
   * renewal-forced: not due, but requested by the operator. outdated: issued by this cluster for the present keys, but
   * with wrong names, uses or dates; new certificates for the same keys are sufficient.
   */
  readonly trust: "none" | "ok" | "renewal-due" | "renewal-forced" | "outdated" | "wrong" | "unknown";
  /** The cluster file supplies another certificate than the outdated one on the host: who issued the new one. */
  readonly superseded?: "same-ca" | "other-ca" | undefined;
  /** The keys are not of the algorithm that the cluster file names, and quorate can certify new ones. */
  readonly otherKeys?: true | undefined;
  /** CAs in the file of trusted CAs on the host, joined with "+"; absent when unknown. */
  readonly trustedCas?: string | undefined;
  /** Whether the desired CA or a former one issued the member's certificates; absent when unknown. */
  readonly issuer?: "desired" | "former" | undefined;
  /** State of the CRL on the host; absent when there is none, or it is unknown. */
  readonly list?: CrlCheck | undefined;
  /** Targets of quorate's links (`paths.links`), by path; absent when there are none. */
  readonly links?: Readonly<Record<string, string>> | undefined;
  /** Paths of `paths.links` and `paths.ca-copy` that quorate may not write, sorted; absent when there are none. */
  readonly taken?: readonly string[] | undefined;
  /** Digest of the unit file on disk; "absent", "unknown", or "incomplete" when a file of its variables is amiss. */
  readonly unit: string;
  /** Whether the supervisor starts the member at boot and has loaded the current unit file. */
  readonly enabled: TriState;
  /** "up": the process runs, with or without a quorum. */
  readonly process: "stopped" | "up" | "failed" | "unknown";
  /**
   * Digest of the configuration that the running process was started with; "" when it does not run. After a change of
   * the CA, the digest is followed by the CAs that the process has loaded, such as ".A+B".
   */
  readonly config: string;
  /** The accepted state of an adopted member; absent once quorate has started it. */
  readonly adopted?: Adopted | undefined;
  /** Settings in which a member that quorate did not start differs from the cluster file, as texts; else absent. */
  readonly drift?: readonly string[] | undefined;
  /** Drop-ins of the adopted unit, which quorate sets aside when it installs its own; absent when there were none. */
  readonly setAside?: readonly string[] | undefined;
  readonly data: "absent" | "ours" | "foreign" | "unknown";
  /** Its data is sound, and has yet to move to the directories of the cluster file, which `data` is about. */
  readonly move?: DataMove | undefined;
  /** Its data or keys are not those of `service.user`, and quorate can change that: the account in its present unit. */
  readonly otherOwner?: { readonly owner: string; readonly group: string } | undefined;
  /** In a container, another user owns files of its data, so that etcd cannot open them; else absent. */
  readonly dataDenied?: true | undefined;
  /** With foreign data: the other member whose data that is. */
  readonly dataOf?: string | undefined;
  /** Another cluster, or an etcd that quorate did not install, uses the member's paths. */
  readonly occupied?: true | undefined;
  /** Mount point of the disk with the data folder; absent when unknown. */
  readonly mount?: string | undefined;
  /** The disk of its data has no room for the next file of the WAL, so a start may fail; else absent. */
  readonly isCramped?: true | undefined;
  /** Its data folders that are mount points, and cannot be renamed; absent when there are none. */
  readonly mountPoints?: readonly string[] | undefined;
  /** The host has the member marker: this member has had data of the cluster. */
  readonly marker: TriState;
  /** The marker names another disk than the data is on; else absent. */
  readonly markedElsewhere?: true | undefined;
  /** Token of the restore whose data lies ready beside the member's; absent when there is none. */
  readonly staged?: string | undefined;
  /** The unfinished restore that the host records; absent when there is none. */
  readonly restore?: Pick<PhasedRecord, "token" | "phase" | "undone"> | undefined;
  /** Progress of the recovery that the host has a record of. */
  readonly recoveryNoted?: number | undefined;
  /** The members whose stops its host records, sorted; absent when there are none, or the host cannot be written. */
  readonly stopsNoted?: readonly string[] | undefined;
  /** Its data or its process is that of a member that a recovery has removed. */
  readonly old?: true | undefined;
  /** The pods of Kubernetes' control plane on its node; absent where there are none. Started pods may still fail. */
  readonly controlPlane?: "started" | "stopped" | "partly-stopped" | undefined;
  /** The API server on its node is ready. unknown: it cannot be asked. Absent with `controlPlane`. */
  readonly apiServer?: TriState | undefined;
  /** A restore has made its node, and kubeadm has not finished it yet. */
  readonly unregistered?: true | undefined;
  /** The peer listener answers /members. */
  readonly peer: TriState;
  /** The client API serves. */
  readonly serving: TriState;
  /** Exact version of the etcd that serves; "" when unknown. */
  readonly version: string;
  /** Storage version (MAJOR.MINOR), which etcd reports from 3.6 on; "" when unknown. */
  readonly storage: string;
  /** The member knows a leader, and has applied nearly all entries that the most advanced member has applied. */
  readonly caughtUp: TriState;
  /**
   * The member serves and is connected with the others in both directions (connections.ts). unknown: the metrics of a
   * member could not be read, and this member's own answers do not show it either.
   */
  readonly connected: TriState;
  /** It gives its status, but has not applied a proposal, as when its disk hangs. No quorum may rely on it. */
  readonly stalled?: true | undefined;
  /** `connected` rests on the member's own answers alone, which do not show that it can dial each of its peers. */
  readonly linksUnread?: true | undefined;
  /** It gave no answer since its TLS handshake with quorate failed. It may well serve other clients. */
  readonly refusesTls?: true | undefined;
  /** Enough of the database file is free for defragmenting to be worth the pause. */
  readonly fragmented?: TriState | undefined;
  /** The database file is smaller than its quota. */
  readonly belowQuota?: TriState | undefined;
  /** A CORRUPT alarm or a comparison of hashes shows that the member's data differs from the others'; else absent. */
  readonly corrupt?: true | undefined;
  /** No endpoint leads to the member, so its state is unknown. Only without a cluster file. */
  readonly unseen?: true;
  readonly leader: boolean;
  readonly learner: boolean;
  /** State in etcd's member list. unstarted: added, but never started. */
  readonly listed: "started" | "unstarted" | "absent" | "unknown";
  /** Peer URL in etcd's member list; "" when the list has none. */
  readonly listedPeerUrl: string;
  /** The member was added to an existing cluster and has never started: it gets the member list from the others. */
  readonly added?: true | undefined;
}

export interface DataMove {
  /** Where the data is. After an interrupted move, these may be the directories of the cluster file. */
  readonly from: DataLayout;
  /** The directories that it leaves, each with the beginning of its new name. One on a read-only disk gets none. */
  readonly leaves: readonly { readonly path: string; readonly name?: string }[];
  /** The record of an interrupted move. Until that is settled, the member's unit starts nothing. */
  readonly unfinished?: MoveRecord;
  /** The copy was verified, and its database is not in place: it has yet to get its name, or its disk is gone. */
  readonly lacksDatabase?: true;
}

/** Unit and configuration of an adopted member, accepted in place of quorate's own until either of them changes. */
export interface Adopted {
  /** Digest of the unit file at adoption; "absent" when there was none at the path that quorate uses. */
  readonly unit: string;
  /** Digest of the configuration that the cluster file specified at adoption. */
  readonly config: string;
  /** Drop-ins of that unit, whose settings the cluster file has too; absent when there were none. */
  readonly dropIns?: readonly string[] | undefined;
}

/** Facts about the API of a member whose process has ended. */
export const silent = {
  serving: "no",
  caughtUp: "no",
  connected: "no",
  stalled: undefined,
  version: "",
  storage: "",
  leader: false,
  fragmented: "unknown",
  belowQuota: "unknown",
} as const;

/** @returns the facts about a member of the cluster file, which always exist, even if all values are unknown */
export function factsAbout(facts: Facts, { name }: { readonly name: string }): MemberFacts {
  const member = facts.members[name];
  invariant(member !== undefined, `there are no facts about ${name}`);
  return member;
}

/** The facts with one member's changed. */
export function withMember(facts: Facts, member: string, change: Partial<MemberFacts>): Facts {
  const before = facts.members[member];
  if (before === undefined) return facts;
  return { ...facts, members: { ...facts.members, [member]: { ...before, ...change } } };
}

export const withFindings = (facts: Facts, findings: Findings): Facts => ({
  ...facts,
  found: { ...facts.found, ...findings },
});

/** Structural equality of plain JSON values, independent of key order. As in JSON, undefined equals a missing entry. */
export function equal(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== "object" || typeof b !== "object" || a === null || b === null) return false;
  if (Array.isArray(a) !== Array.isArray(b)) return false;
  if (Array.isArray(a) && a.length !== (b as readonly unknown[]).length) return false;
  const [left, right] = [a as Record<string, unknown>, b as Record<string, unknown>];
  return Object.keys({ ...left, ...right }).every((key) => equal(left[key], right[key]));
}
