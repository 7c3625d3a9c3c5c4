/** What each host records of a restore, so that any operator can continue it without the backup. */
import { join } from "node:path";
import type { RestoredPoint } from "../../adapters/records/ledger.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { parseRecord } from "../../base/files/record-format.ts";
import { reachableHost, type Observation } from "./observation.ts";

/** begun: the old data is in place. replaced: the new data is. checked: the members may serve clients. */
export const restorePhases = ["begun", "replaced", "checked", "done"] as const;
export type RestorePhase = (typeof restorePhases)[number];

export interface RestoreRecord {
  /** The new cluster token, which identifies the restore. */
  readonly token: string;
  /** Higher than that of every earlier restore on these hosts; clocks may jump. */
  readonly number: number;
  readonly clusterId: string;
  /** ID of the cluster before the restore; "no" when there was none. */
  readonly replaces: string;
  /** What the operator asked for, such as "revision 7"; "" for the latest proven backup. */
  readonly asked: string;
  /** What is restored, in words. */
  readonly source: string;
  /** The name of the backup that it is, or that it continues. */
  readonly backup?: string | undefined;
  /** Revision (decimal) of the restored data, and the one at which the cluster continues. */
  readonly revision: string;
  readonly bumpedTo: string;
  /** Raft index (decimal) at which the cluster continues; absent in the records of earlier releases. */
  readonly index?: string | undefined;
  readonly keys: number;
  readonly version: string;
  /** Milliseconds since the epoch. */
  readonly at: number;
  /** The data has had its bump, and was started or known to be sound, before the restore began. */
  readonly tried?: true;
  /** The operator asked for the fence. */
  readonly fenced?: true;
  /** The new data lacks keys or values of Patroni that the source has. */
  readonly leavesOutKeys?: true;
  /** Later writes that the backup locations should have given, and why they could not. */
  readonly missing?: string;
  /** Users who were created without a valid password, since theirs could not be read. */
  readonly unsetPasswords?: readonly string[] | undefined;
  /** Whose users the new data has: the present ones, the backup's as the operator has asked, or another cluster's. */
  readonly users?: "present" | "backup" | "other" | undefined;
  /** The restore is being undone or, in the phase "done", was undone. */
  readonly undone?: true;
}

/** A restore that was not tried beforehand may have been bumped from an earlier revision than its data's. */
export const lowestRevision = ({ tried, revision, bumpedTo }: RestoreRecord): bigint =>
  tried === true || bumpedTo === revision ? BigInt(bumpedTo) : BigInt(bumpedTo) - BigInt(revision);

/** @returns undefined unless the restore has given all that was asked of a backup location, and stands */
export const pointOf = ({
  backup,
  revision,
  bumpedTo,
  at,
  missing,
  undone,
}: RestoreRecord): RestoredPoint | undefined =>
  backup === undefined || missing !== undefined || undone === true ? undefined : { backup, revision, bumpedTo, at };

export type PhasedRecord = RestoreRecord & { readonly phase: RestorePhase };

export const restoreRecordPath = ({ paths }: MemberSpec): string => join(paths.state, "restore.json");

/** Contains the token of the restore whose data lies ready beside the member's. */
export const stagedPath = ({ paths }: MemberSpec): string => join(paths.state, "restore.staged");

/** Contains what a host had before an unfinished restore. */
export const keptPath = ({ paths }: MemberSpec): string => join(paths.state, "restore.before.json");

type RequiredField = Exclude<
  keyof PhasedRecord,
  "backup" | "index" | "tried" | "fenced" | "leavesOutKeys" | "missing" | "unsetPasswords" | "users" | "undone"
>;

/** Some fields become parts of paths. */
const forms: Readonly<Record<RequiredField, RegExp>> = {
  ...{ token: /^[\w-]+$/, clusterId: /^[0-9a-f]+$/, replaces: /^\w+$/, version: /^\d+\.\d+\.\d+$/ },
  ...{ number: /^\d+$/, revision: /^\d+$/, bumpedTo: /^\d+$/, keys: /^\d+$/, at: /^\d+$/, asked: /^/, source: /^/ },
  phase: new RegExp(`^(${restorePhases.join("|")})$`),
};

/** @returns undefined when the record is absent or damaged, or the host is unreachable */
export function restoreOn(observation: Observation, member: MemberSpec): PhasedRecord | undefined {
  const text = reachableHost(observation, member.name)?.texts[restoreRecordPath(member)];
  if (text === undefined) return undefined;
  const record = parseRecord("restore.json", text).value as PhasedRecord;
  try {
    const fields = Object.keys(forms) as RequiredField[];
    const isValid = fields.every((field) => forms[field].test(record[field].toString()));
    return isValid && /^\d+$/.test(record.index ?? "0") ? record : undefined;
  } catch {
    return undefined;
  }
}

/** The latest restore, with the phases that the hosts have reached in it. */
export function latestRestore(
  { members }: Spec,
  observation: Observation,
): { readonly record: RestoreRecord; readonly phases: readonly RestorePhase[] } | undefined {
  const all = members.flatMap((member) => restoreOn(observation, member) ?? []);
  // One host that has begun to undo the restore decides for all.
  const [latest] = all.toSorted(
    (one, other) => other.number - one.number || Number(other.undone === true) - Number(one.undone === true),
  );
  if (latest === undefined) return undefined;
  const { phase: _phase, ...record } = latest;
  return { record, phases: all.filter(({ token }) => token === record.token).map(({ phase }) => phase) };
}
