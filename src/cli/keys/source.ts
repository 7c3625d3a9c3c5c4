/** Opens the keys that the operator has named. */
import type { Moment } from "../../data/archive/moment.ts";
import type { KeySet } from "../../data/keys/key-set.ts";
import { parseKey } from "../../data/keys/key-text.ts";
import { readKeysOfFile } from "../../jobs/keys/read-file.ts";
import type { ReadKeysOptions } from "../../jobs/keys/read-keys.ts";
import type { ConnectionFlags } from "../connection/flags.ts";
import type { MomentOptions } from "../moment-options.ts";
import type { Session } from "../session.ts";
import { readerOf, type VaultOptions } from "../vault-options.ts";
import { printSnapshotNotes, type HashOptions, type SnapshotOptions } from "./snapshot-options.ts";

export interface ReadingOptions extends VaultOptions, ConnectionFlags, HashOptions {
  readonly prefix?: string;
  /** A revision without a source is the running cluster's, and not that of the backups. */
  readonly prefersLive?: boolean;
}

export interface SourceOptions extends ReadingOptions, MomentOptions, SnapshotOptions {
  readonly from?: string;
}

/** A moment of a backup, of the running cluster, or of a file. */
export type KeySource = Moment & Pick<SnapshotOptions, "snapshot">;

/** The name that stands for the running cluster. */
export const living = "live";

export const isLiving = (name: string | undefined): boolean => name === living;

export const sourceOf = ({ from, revision, time, snapshot }: SourceOptions): KeySource => ({
  name: from,
  revision,
  time,
  snapshot,
});

export const choiceOf = ({ name, ...rest }: KeySource): ReadKeysOptions =>
  isLiving(name) ? { ...rest, living: true } : { ...rest, backup: name };

/** Reports on standard error what was opened. */
export async function withKeys<T>(
  session: Session,
  options: ReadingOptions,
  source: KeySource,
  work: (keys: KeySet) => Promise<T>,
): Promise<T> {
  const reading: ReadKeysOptions = {
    ...choiceOf(source),
    prefix: parseKey(options.prefix ?? ""),
    skipHashCheck: options.skipHashCheck,
    quick: options.checkHash !== true,
    onEvent: (event) => printSnapshotNotes(session, event),
  };
  const announced = (keys: KeySet): Promise<T> => {
    session.note(`Revision ${keys.revision} of ${keys.source}`);
    return work(keys);
  };
  if (source.snapshot !== undefined)
    return readKeysOfFile(readerOf(session, options), source.snapshot, reading, announced);
  const { withClusterKeys, withKeysOfRevision } = await import("./cluster-source.ts");
  if (options.prefersLive === true && source.name === undefined)
    return withKeysOfRevision(session, options, reading, { live: announced, stored: work });
  return withClusterKeys(session, options, reading, reading.living === true ? announced : work);
}
