/** What a member's data folder shows. Types only. */

export interface DataEvidence {
  readonly path: string;
  /** member: it has a log or a database. */
  readonly content: "absent" | "empty" | "member" | "foreign" | "unreadable";
  readonly databaseBytes?: number | undefined;
  /** Other processes than the member's own that have the database open. */
  readonly holders?: readonly number[] | undefined;
}
