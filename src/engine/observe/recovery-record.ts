/** How far a recovery has come. The record is on the hosts, so that any operator can continue it. */
import type { MemberSpec } from "../../cluster-file/spec.ts";
import { parseRecord } from "../../base/files/record-format.ts";
import type { Formed } from "../../adapters/records/ledger.ts";
import type { MemberStatus } from "../../adapters/etcd/cluster.ts";
import { isBeforeRecovery } from "../../data/lineage/compare.ts";
import { identityInStatus } from "../../data/lineage/identity.ts";
import { servingIn, type Observation } from "./observation.ts";

/** alone: the others are removed. checked: the survivor serves its data. compared: all members have the same data. */
export const phases = ["begun", "alone", "checked", "compared", "done"] as const;

export type Phase = (typeof phases)[number];

export interface RecoveryRecord {
  readonly clusterId: string;
  /** Higher than that of every earlier record. */
  readonly serial: number;
  readonly phase: Phase;
  readonly survivor: string;
  /** Ending of the name under which the survivor's data is kept. */
  readonly copy: string;
  /** IDs of the members that this recovery removes, and of those that earlier ones removed. */
  readonly removes: readonly string[];
  readonly removedBefore: readonly string[];
  /** The survivor's revision (decimal), and "HASH/COMPACT-REVISION" at it; "" when etcd's hash is not known. */
  readonly revision: string;
  readonly hash: string;
  /** Revision (decimal) to which the cluster is advanced and compacted; "0" for none. */
  readonly bumpTo: string;
  /** Raft term (decimal) in which the cluster continues; absent in the records of earlier releases. */
  readonly term?: string;
  /** Raft index (decimal) at which the cluster continues; absent in the records of earlier releases. */
  readonly index?: string;
  /** Absent in the records of earlier releases, which bump the revision and let the members join behind the fence. */
  readonly fence?: false;
  /** The operator asked for the data as it was. */
  readonly exact?: true;
  /** The old quorum has returned, so the recovery has ended, and the members have stayed. */
  readonly isWithdrawn?: true;
}

/** @param removes the survivor's ID if its data is unknown, so that it can only return as an old member */
export const withdrawn = (record: RecoveryRecord, removes: readonly string[]): RecoveryRecord => ({
  ...record,
  phase: "done",
  removes,
  bumpTo: "0",
  isWithdrawn: true,
});

export const isFenced = ({ fence }: RecoveryRecord): boolean => fence !== false;

export const recoveryPath = ({ paths }: Pick<MemberSpec, "paths">): string => `${paths.state}/recovery.json`;

/** @returns undefined when the text is no record of this cluster */
export function readRecovery(text: string | undefined, clusterId: string): RecoveryRecord | undefined {
  const record = { ...(parseRecord("recovery.json", text ?? "{}").value as RecoveryRecord) };
  const fits = (pattern: RegExp) => (value: unknown) => typeof value === "string" && pattern.test(value);
  const isValid =
    Number.isSafeInteger(record.serial) &&
    phases.includes(record.phase) &&
    [record.survivor, record.copy].every(fits(/^[\w.-]+$/)) &&
    [record.revision, record.bumpTo, record.term ?? "0", record.index ?? "0"].every(fits(/^\d{1,19}$/)) &&
    [record.removes, record.removedBefore].every((ids) => Array.isArray(ids) && ids.every(fits(/^[\da-f]{1,16}$/)));
  return isValid && record.clusterId === clusterId ? record : undefined;
}

/** Grows with every phase and every recovery. */
export const progressOf = ({ serial, phase }: RecoveryRecord): number => serial * phases.length + phases.indexOf(phase);

/** The most advanced record on the hosts and on this machine. A host that was down has an older one, or none. */
export function latestRecovery({ hosts }: Observation, clusterId: string, formed?: Formed): RecoveryRecord | undefined {
  const texts = Object.values(hosts).flatMap((host) => (host.reach === "reachable" ? Object.entries(host.texts) : []));
  return [formed?.recovery, ...texts.filter(([path]) => path.endsWith("/recovery.json")).map(([, text]) => text)]
    .flatMap((text) => readRecovery(text, clusterId) ?? [])
    .sort((a, b) => progressOf(b) - progressOf(a))[0];
}

/** Whether a recovery has removed the member that has its data on this host, or that serves at its address. */
export function isOldMember({ hosts, etcd }: Observation, name: string, record: RecoveryRecord | undefined): boolean {
  if (record === undefined) return false;
  const [host, endpoint] = [hosts[name], etcd[name]];
  const onDisk = host?.reach === "reachable" && host.data.kind === "member" ? host.data.memberId : "";
  return removedBy(record).includes(endpoint?.state === "serving" ? endpoint.status.memberId : onDisk);
}

/** Whether a member that serves was removed by a recovery, as a host's record or the Raft term of another member shows. */
export function isLeftBehind(observation: Observation, status: MemberStatus): boolean {
  const record = latestRecovery(observation, status.clusterId);
  if (record !== undefined && removedBy(record).includes(status.memberId)) return true;
  const own = identityInStatus(status);
  return servingIn(observation.etcd).some((other) => isBeforeRecovery(identityInStatus(other.status), own));
}

export const removedBy = ({ phase, removes, removedBefore }: RecoveryRecord): readonly string[] =>
  phase === "begun" ? removedBefore : [...removedBefore, ...removes];
