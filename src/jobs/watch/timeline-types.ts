/** What each backup location can restore, over time. Times are milliseconds since the epoch. Types only. */

export interface LocationTimeline {
  readonly location: string;
  /** How many backups it has; undefined when it cannot be read. */
  readonly backups: number | undefined;
  /** The newest first. Of ordinary backups that are too close together to be told apart, there is only one. */
  readonly marks: readonly BackupMark[];
  /** undefined when its archive could not be read. */
  readonly spans: readonly ArchivedSpan[] | undefined;
}

export interface BackupMark {
  readonly name: string;
  readonly at: number;
  /** Of the copy in this location. */
  readonly state: "tested" | "untested" | "damaged" | "stale";
  readonly pin?: { readonly label?: string | undefined } | undefined;
  /** It is not known to continue the backup before it in this location. */
  readonly isAfterBreak?: true;
  /** A restore or a recovery has made that break, or the operator has accepted it. */
  readonly isAccepted?: true;
}

/** A point-in-time restore from this location alone reaches every time in it. */
export interface ArchivedSpan {
  readonly backup: string;
  readonly from: number;
  readonly to: number;
}
