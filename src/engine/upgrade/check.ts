/** Whether an upgrade will work: what was seen of the members, and the answer. Types only. */
import type { ListedMember } from "../../adapters/etcd/cluster.ts";
import type { Instructions, Remedy } from "../../base/errors/remedy.ts";
import type { StoredDatabase, StoredLog, TrialOutcome } from "../../data/upgrade/member-data.ts";
import type { SeenCertificates } from "../../data/upgrade/member-tls.ts";
import type { Diagnosis } from "../diagnosis/diagnosis.ts";
import type { Flag, Source } from "../observe/flags.ts";

export interface Setting extends Pick<Flag, "isMistyped" | "isBlank"> {
  readonly value: string;
  /** quorate translates the settings of its cluster file for each version. */
  readonly source: Source | "cluster file";
  /** The file on its host that has it. */
  readonly file?: string | undefined;
}

export interface MemberSettings {
  /** By name without dashes. */
  readonly flags: Readonly<Record<string, Setting>>;
  readonly isComplete: boolean;
  /** No etcd has read its configuration file as it is now. */
  readonly hasNewerFile?: boolean | undefined;
}

/** Why something was not seen, and what would show it. */
export interface Lack {
  readonly why: string;
  readonly remedies: readonly Remedy[];
}

/** A missing part is unknown. */
export interface SeenMember {
  readonly name: string;
  readonly id?: string | undefined;
  /** Exact; data alone has only the minor version. */
  readonly version?: string | undefined;
  /** A chart may have made it. */
  readonly isPod?: boolean | undefined;
  readonly live?: LiveMember | undefined;
  /** Why it gave no status, although it was asked. */
  readonly silence?: string | undefined;
  readonly settings?: MemberSettings | undefined;
  readonly database?: StoredDatabase | undefined;
  readonly log?: StoredLog | undefined;
  /** The members that Raft has, by its files. */
  readonly raftMembers?: readonly ListedMember[] | undefined;
  /** Why `database` or `log` is missing, where there was a way to them. */
  readonly unread?: Lack | undefined;
  readonly trial?: TrialOutcome | undefined;
}

export interface LiveMember {
  /** Its alarms, and the lack of a leader, in etcd's words. */
  readonly errors: readonly string[];
  readonly downgradeTarget: string;
  readonly servesV2: boolean | undefined;
  /** Since its start. */
  readonly v2Writes: number;
  readonly v2Watchers: number;
}

export interface SeenUpgrade {
  /** As it was asked for: an exact version, or a minor version. */
  readonly asked: string;
  /** The exact version whose rules apply. */
  readonly to: string;
  /** The version of the etcd that was tried, or why there is none. */
  readonly program: { readonly version: string } | Lack;
  /** undefined: no member has answered. */
  readonly listed: readonly ListedMember[] | undefined;
  /** Why not, where one was asked. */
  readonly silence?: string | undefined;
  /** The value of `--here`, where the cluster is that of a member of this machine. */
  readonly here?: string | undefined;
  readonly members: readonly SeenMember[];
  readonly certificates?: SeenCertificates | undefined;
  /** doctor's answer, with the settings of the members' next start. */
  readonly diagnosis?: Diagnosis | undefined;
  /** The versions in the sources of a cluster file. They are read only where a patch must come first. */
  readonly offered?: readonly string[] | undefined;
  /** Hazards that the cluster file accepts. */
  readonly accepted: readonly string[];
  /** How curl reaches the v2 API of a member from this machine. */
  readonly v2Access: { readonly url: string | undefined; readonly flags: readonly string[] };
}

/** A finding before a platform has put its remedies in words. */
export interface Draft {
  /** obstacle: the upgrade will fail, or lose something. unseen: it could hide an obstacle. */
  readonly kind: "obstacle" | "warning" | "unseen";
  /** Stable. */
  readonly id: string;
  /** Empty for the whole cluster. */
  readonly members: readonly string[];
  readonly what: string;
  readonly remedies: readonly Remedy[];
}

export interface UpgradeFinding extends Pick<Draft, "id" | "members" | "what">, Instructions {}

export interface CheckedMember {
  readonly name: string;
  readonly version: string | undefined;
  /** What was read of it. `settings` means all of them. */
  readonly read: readonly ("status" | "settings" | "database" | "WAL")[];
  readonly trial: TrialOutcome["kind"];
}

export interface UpgradeCheck {
  readonly verdict: "ready" | "blocked" | "not-fully-checked";
  /** An exact version; a minor version where no program of it was found. */
  readonly to: string;
  readonly members: readonly CheckedMember[];
  /** In the order in which they are to be removed. */
  readonly obstacles: readonly UpgradeFinding[];
  readonly warnings: readonly UpgradeFinding[];
  readonly unseen: readonly UpgradeFinding[];
}
