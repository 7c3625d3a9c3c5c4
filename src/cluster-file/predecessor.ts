/** An earlier ID of a cluster without a cluster file. Types only. */

export interface Predecessor {
  readonly clusterId: string;
  /** The time of a restore from it, in ISO 8601. The source of a copy lives on, and its later backups are its own. */
  readonly until?: string | undefined;
}
