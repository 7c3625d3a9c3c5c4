/** Why healing acts, or does not. Types only, so that browser code can import them. */

export interface Reason {
  /** Such as "grace". docs/self-healing.md lists them. */
  readonly id: string;
  /** A clause without a full stop. */
  readonly text: string;
}

export interface HealingPause {
  /** Such as "operator from 127.0.0.1" or "root@admin1". */
  readonly by: string;
  readonly at: number;
  /** Absent: until it is resumed. */
  readonly until?: number | undefined;
}
