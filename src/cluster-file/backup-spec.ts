/** Where backups go, how they are protected, and how long they are kept. */
import { join } from "node:path";
import type { Secret } from "../base/errors/secret.ts";
import type { VaultSpec } from "./vault-url.ts";

export const keepRules = ["last", "hourly", "daily", "weekly", "monthly", "yearly"] as const;
/** How many backups each rule keeps. */
export type Keep = Readonly<Partial<Record<(typeof keepRules)[number], number>>>;

/** Its own `keep` replaces that of all locations. */
export type LocationSpec = VaultSpec & { readonly keep?: Keep | undefined };

/** Its URL is unknown on a machine that lacks the variable. */
export type PingSpec = { readonly url: Secret } | { readonly whyUnknown: string };

export interface BackupSpec {
  readonly to: readonly LocationSpec[];
  /** Without this and `at` there is no schedule, so nothing is ever overdue. */
  readonly everyMs?: number | undefined;
  /** A time of day or a cron expression, as written. */
  readonly at?: string | undefined;
  /** The time zone of `at` and of the periods of `keep`. Absent: UTC. */
  readonly zone?: string | undefined;
  /** The dead man's switch of the schedule. */
  readonly ping?: PingSpec | undefined;
  /** Whether each new backup is proven. */
  readonly verify: boolean;
  /** Age at which the proof of the newest backup is repeated. */
  readonly verifyEveryMs?: number | undefined;
  /** Time between two rehearsals of a restore that `quorate serve` starts. Absent: none. */
  readonly rehearseEveryMs?: number | undefined;
  /** Whether `quorate serve` archives the changes between backups. */
  readonly archive: boolean;
  /** Absent: every backup is kept. */
  readonly keep?: Keep | undefined;
  readonly compress: boolean;
  /** age recipients. Without them and without `passphraseFile`, nothing is encrypted. */
  readonly recipients: readonly string[];
  /** Absolute path. */
  readonly passphraseFile?: string | undefined;
  /** Absolute path of an age identity file. */
  readonly identity?: string | undefined;
  /** Absolute paths of other operators' public signing keys. */
  readonly trust: readonly string[];
  /** Whether backups contain the CA's key. */
  readonly caKey: boolean;
  /** Whether backups contain the files that the nodes of kubeadm's control plane share. */
  readonly controlPlane?: boolean | undefined;
  /** Time without progress after which a vault counts as unreachable. */
  readonly timeoutMs: number;
}

export const backupDefaults: Omit<BackupSpec, "to"> = {
  ...{ verify: true, archive: false, compress: true, caKey: false },
  ...{ recipients: [], trust: [], timeoutMs: 120_000 },
};

/** The vault of a cluster file that names none, in the state folder. */
export const defaultVault = "backups";

/** The backup settings of a spec, also when its file has no `backup`. */
export function backupOf(spec: { readonly stateDir: string; readonly backup?: BackupSpec | undefined }): BackupSpec {
  const path = join(spec.stateDir, defaultVault);
  return spec.backup ?? { ...backupDefaults, to: [{ kind: "folder", url: path, path }] };
}

/** @returns undefined when every backup is kept in that location */
export const keepIn = ({ to, keep }: BackupSpec, url: string): Keep | undefined =>
  to.find((location) => location.url === url)?.keep ?? keep;

export const hasRetention = ({ to, keep }: BackupSpec): boolean =>
  keep !== undefined || to.some((location) => location.keep !== undefined);

export const isEncrypting = ({ recipients, passphraseFile }: BackupSpec): boolean =>
  recipients.length > 0 || passphraseFile !== undefined;

export const isPostQuantum = (recipient: string): boolean => /^age1(tag)?pq1/.test(recipient);

/** The classic recipients of a list that has both kinds, which age refuses; none for any other list. */
export const classicAmongPostQuantum = (recipients: readonly string[]): string[] =>
  recipients.some(isPostQuantum) ? recipients.filter((recipient) => !isPostQuantum(recipient)) : [];
