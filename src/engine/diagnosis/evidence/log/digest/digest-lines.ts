/** Digests the log of one member. */
import type { MemberEvidence } from "../../cluster-evidence.ts";
import type { LogEvidence } from "../../log-evidence.ts";
import { LineReader } from "./line-reader.ts";
import { Piece } from "./piece.ts";
import { ownIdIn, startIn } from "./start-lines.ts";
import { SyslogClock } from "./syslog-clock.ts";

export interface DigestOptions {
  /** Lines before this time do not count. They still tell the member's name and settings. */
  readonly since?: number | undefined;
  /** Gives the year of times that have none, as syslog's. Without it, such lines have no time of their own. */
  readonly now?: number | undefined;
}

/** The name, IDs, version and settings are those of the last start that logged them. */
export interface LogDigest extends Pick<MemberEvidence, "id" | "clusterId" | "version" | "settings"> {
  readonly name?: string | undefined;
  readonly log: LogEvidence;
}

/** @param lines oldest first, with or without the prefixes of a journal or a container runtime */
export function digestLines(lines: Iterable<string>, options: DigestOptions & { readonly isLive: boolean }): LogDigest {
  const { since = 0, now, isLive } = options;
  // A local time may be hours behind, which would hide what a member logs right now.
  const counts = (at: number, hasZone: boolean): boolean => at >= since || (isLive && !hasZone);

  const whole = new Piece("");
  let run = new Piece("", counts);
  const clock = new SyslogClock(now, (offsetMs, isZone) => {
    for (const piece of [whole, run]) piece.shift(offsetMs, isZone);
  });
  const reader = new LineReader(clock);
  for (const text of lines) {
    const line = reader.read(text);
    if (line === "skipped") whole.skipped += 1;
    if (typeof line !== "object") continue;
    const start = startIn(line, run.phase);
    if (start?.isNew === true) {
      whole.append(run);
      run = new Piece("", counts);
    }
    run.phase = start?.phase ?? run.phase;
    run.identity.id = ownIdIn(line) ?? run.identity.id;
    run.add(line, start?.isNew === true);
  }
  whole.append(run);
  whole.skipped += reader.unfinished().length;
  return { ...whole.identity, log: whole.evidence(isLive) };
}
