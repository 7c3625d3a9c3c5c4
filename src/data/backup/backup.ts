/** What is in the vaults, as values. */
import type { Vault, VaultObject } from "../../adapters/vault/vault.ts";
import type { VaultProblem } from "./failure.ts";
import type { Manifest, Proof } from "./manifest.ts";
import type { Store } from "./store.ts";
import type { TakenElsewhere } from "./taken-elsewhere.ts";

export interface Copy {
  readonly vault: Vault;
  readonly objects: readonly VaultObject[];
  /** The last proof of this copy, whatever its result. */
  readonly proof: Proof | undefined;
  /** Why this copy cannot be restored: a part is missing or cut, or its last proof failed. */
  readonly damage: string | undefined;
  /** The last change of its pin that this vault has. */
  readonly pinRecord?: PinRecord | undefined;
}

export interface Pin {
  /** Absent: it has none, or no trusted key has signed the pin. */
  readonly label?: string | undefined;
}

/** A signed document that sets or ends a pin. */
export interface PinRecord extends Pin {
  /** The name of its object. */
  readonly name: string;
  readonly number: number;
  readonly isPinned: boolean;
}

export interface Backup {
  readonly name: string;
  readonly manifest: Manifest;
  /** False only when the operator has allowed unsigned backups. */
  readonly signed: boolean;
  /** The fingerprint of the key that its manifest names. */
  readonly signedBy?: string | undefined;
  readonly copies: readonly Copy[];
  /** The newest proof of an undamaged copy; undefined: the backup is not proven. */
  readonly proof: Proof | undefined;
  /** Present while retention must keep it. */
  readonly pin?: Pin | undefined;
}

/** A backup that is not accepted, or that a vault should have and does not show. */
export interface Refused extends VaultProblem {
  readonly name: string;
  /** What a manifest says that an unknown key has signed. Anybody who can write to the vault could have made it. */
  readonly claim?: Backup;
}

/** A key that has signed a backup of this cluster, and that this machine does not trust. */
export interface UnknownKey {
  readonly vault: string;
  readonly backup: string;
  /** Its fingerprint. */
  readonly key: string;
}

export interface Catalogue {
  /** The newest first. */
  readonly backups: readonly Backup[];
  readonly refused: readonly Refused[];
  /** Vaults that could not be read. What they hold is unknown. */
  readonly unreachable: readonly VaultProblem[];
  /** Those of other clusters. Without a cluster file, the past of a restored cluster is among them, under its old ID. */
  readonly others?: Pick<Catalogue, "backups" | "refused">;
  /** Those of `others` that are known to be of this cluster under another ID. */
  readonly earlier?: Pick<Catalogue, "backups" | "refused">;
  /** The name with the highest number, of any cluster. */
  readonly highest?: string | undefined;
  /** Absent when only the recent backups were read. */
  readonly successors?: Successors | undefined;
  /** Absent when only the recent backups were read. */
  readonly takenElsewhere?: TakenElsewhere | undefined;
  /** As in `StoreTarget`. */
  readonly endpoints?: readonly string[] | undefined;
  /** These as in `Store`. */
  readonly elsewhere?: Store["elsewhere"];
  readonly isOfOnePlace?: true;
  readonly namedBy?: Store["namedBy"];
}

/** How the cluster's history goes on under other IDs or on other hosts. Clusters are named as in their manifests. */
export interface Successors {
  /** The cluster whose backups are the latest, where the target's own are not, or where it has none. */
  readonly present?: string | undefined;
  /** The last backup of each cluster that may have later data still. Only the operator can tell. */
  readonly contenders: readonly Backup[];
  /** The cluster, its predecessors, and all its possible successors. */
  readonly related: readonly string[];
}

/** Whether it was taken with `--allow-stale` from a member that was not known to have the cluster's data. */
export const isStale = ({ manifest }: Pick<Backup, "manifest">): boolean => manifest.stale !== undefined;

/** Whether it was taken beside the regular backups, so that retention counts it separately. */
export const isExtra = ({ manifest }: Pick<Backup, "manifest">): boolean => manifest.extra === true;

/** Whether it is stale because the cluster's data did not continue the last backup, and nobody had accepted that. */
export const isAfterBreak = ({ manifest }: Pick<Backup, "manifest">): boolean =>
  manifest.lineage?.breaksFrom !== undefined;

/** Whether it counts as a backup of the cluster: it is not stale, and a copy without known damage exists. */
export const isUsable = (backup: Backup): boolean =>
  !isStale(backup) && backup.copies.some(({ damage }) => damage === undefined);

/** The copies without known damage, the restore-tested ones first. */
export const soundCopies = ({ copies }: Pick<Backup, "copies">): Copy[] =>
  copies
    .filter(({ damage }) => damage === undefined)
    .sort((a, b) => Number(b.proof !== undefined) - Number(a.proof !== undefined));
