import { setTimeout as pause } from "node:timers/promises";
import type { Context } from "../connect/context.js";
import { demandMembers } from "../run/check-options.js";
import { journalsOfHosts, journalsOfOperator, memberLog, type Journals } from "../run/journals.js";

export interface LogsOptions {
  /** Its name in the cluster file. */
  readonly member: string;
}

export interface FollowLogOptions extends LogsOptions {
  readonly onLines: (lines: NewLines) => void;
  /** Aborting ends the call. */
  readonly signal?: AbortSignal | undefined;
}

export interface JournalsOptions {
  /** Read the hosts' records, which hold the runs of every operator. */
  readonly hosts?: boolean | undefined;
}

/** The newest lines of a member's log, at most 200. */
export const logs = (context: Context, { member }: LogsOptions): Promise<readonly string[]> =>
  context.inWorld({}, (spec, world) => {
    demandMembers(spec, [member]);
    return memberLog(spec, world, member);
  });

const followEveryMs = 1_000;

/** Report those lines, and then each second the new ones. */
export const followLog = (context: Context, { member, onLines, signal }: FollowLogOptions): Promise<void> =>
  context.inWorld({}, async (spec, world) => {
    demandMembers(spec, [member]);
    let before: readonly string[] = [];
    for (;;) {
      const now = await memberLog(spec, world, member);
      const added = newLines(before, now);
      if (added.lines.length > 0) {
        onLines(added);
        before = now;
      }
      await pause(followEveryMs, undefined, { signal }).catch(() => undefined);
      if (signal?.aborted === true) return;
    }
  });

/** The text of each run's journal, by the name of the run. */
export const journals = (context: Context, { hosts = false }: JournalsOptions = {}): Promise<Journals> =>
  context.inWorld({}, (spec, world) => (hosts ? journalsOfHosts(spec, world) : journalsOfOperator(world)));

interface NewLines {
  readonly lines: readonly string[];
  /** The readings do not overlap, as after a restart or a burst, so lines before these may be missing. */
  readonly mayFollowGap: boolean;
}

/** Compares two readings of the end of a log. */
export function newLines(before: readonly string[], now: readonly string[]): NewLines {
  if (before.length === 0 || now.length === 0) return { lines: now, mayFollowGap: false };
  // A reading that is limited in bytes may begin within a line.
  const isSame = (line: string, at: number, earlier: string | undefined): boolean =>
    earlier !== undefined && (at === 0 ? earlier.endsWith(line) || line.endsWith(earlier) : earlier === line);
  const endsAt = (last: number): boolean =>
    now
      .slice(Math.max(0, last + 1 - before.length), last + 1)
      .every((line, at, shared) => isSame(line, at, before.at(at - shared.length)));
  const last = now.findLastIndex((line, at) => line === before.at(-1) && endsAt(at));
  return { lines: now.slice(last + 1), mayFollowGap: last < 0 };
}
