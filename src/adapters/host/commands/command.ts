import type { Payload } from "../payload.ts";

/** A script to run on a host, as one frame of the shell loop. */
export interface Command {
  /** POSIX sh. Exits with 0 when the result of the action is in place. */
  readonly script: string;
  /** What the command does, for messages, such as "write /etc/x". */
  readonly intent: string;
  readonly payload?: () => Promise<Payload>;
  /** Milliseconds without any byte transferred before the connection is closed. */
  readonly timeoutMs?: number;
  /** The most bytes that the script prints. With it, a large output may cross compressed. */
  readonly mostOutputBytes?: number;
  readonly answer?: (stdout: string) => void;
  readonly answerBytes?: (stdout: Uint8Array) => void;
}

/** Exit statuses of scripts/lib/fail.sh, so that failures are recognized without parsing text. */
export const scriptStatus = {
  digestMismatch: 81,
  inTheWay: 82,
  missingProgram: 83,
  link: 84,
  denied: 85,
  cannotDrill: 86,
} as const;
