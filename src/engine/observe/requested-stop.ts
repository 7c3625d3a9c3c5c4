/** Who has run `quorate stop MEMBER`, and when. Types only, so that browser code can import it. */

export interface RequestedStop {
  /** Such as "root@admin1". */
  readonly by: string;
  /** ISO 8601. */
  readonly at: string;
}
