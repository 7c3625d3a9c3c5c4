/** What a migration keeps in Kubernetes, so that any machine can continue or undo it. It may have passwords. Pure. */
import { QuorateError } from "../../base/errors/errors.ts";
import { parseRecord, recordText } from "../../base/files/record-format.ts";
import type { Definition, SetManifest, Template } from "../../platforms/bitnami/migration/manifests.ts";
import { kubectlIn } from "../../platforms/bitnami/migration/owners.ts";

export type Direction = "forward" | "back";

export interface MigrationRecord {
  readonly direction: Direction;
  /** A finished undo has no record. */
  readonly isFinished: boolean;
  /** Of the StatefulSet. */
  readonly uid: string;
  readonly before: Definition;
  readonly after: Template;
  /** Of etcd before the migration. */
  readonly version: string;
}

const kind = "record of a migration";

export const textOf = (record: MigrationRecord): string => recordText(kind, record);

/** @throws QuorateError E_RECORD_FORMAT; E_MIGRATE for one that is damaged, or of another StatefulSet */
export function recordIn(text: string, set: SetManifest, secret: string): MigrationRecord {
  const record = parseRecord(kind, text, `the Secret ${secret}`).value as Partial<MigrationRecord> | null | undefined;
  const isWhole = record?.before?.template !== undefined && record.after !== undefined && record.version !== undefined;
  if (isWhole && record.uid === set.metadata.uid) return record as MigrationRecord;
  const what = isWhole ? "is the record of an earlier StatefulSet of this name" : "is not the record of a migration";
  throw new QuorateError("E_MIGRATE", `the Secret ${secret} ${what}`, {
    next: `keep a copy, and remove it with \`${kubectlIn(set)} delete secret ${secret}\``,
  });
}

export const targetOf = ({ direction, before, after }: MigrationRecord): Template =>
  direction === "forward" ? after : before.template;
