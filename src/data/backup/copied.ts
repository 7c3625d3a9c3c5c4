/** The result of copying backups between locations. Types only. */
import type { VaultProblem } from "./failure.ts";

/** What has arrived. */
export interface Arrived {
  /** The backup was missing there, or had damaged parts. */
  readonly hasData: boolean;
  readonly bytes: number;
  /** The result of a test restore. */
  readonly hasProof: boolean;
  /** A pin, or its end. */
  readonly hasPin: boolean;
}

/** What one location has got of one backup. */
export interface CopiedBackup extends Arrived {
  readonly name: string;
  readonly vault: string;
  /** Segments of its archive. `bytes` includes them. */
  readonly segments: number;
}

export interface Copied {
  readonly copied: readonly CopiedBackup[];
  /** The backups that were asked for, and that a location had whole already. */
  readonly present: readonly Pick<CopiedBackup, "name" | "vault">[];
  /** Those that could not be copied or compared. `problems` says why. */
  readonly missing: readonly Pick<CopiedBackup, "name" | "vault">[];
  /** Damaged and refused sources, and locations that have failed. */
  readonly problems: readonly VaultProblem[];
}
