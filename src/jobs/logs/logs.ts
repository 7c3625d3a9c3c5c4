import { setTimeout as pause } from "node:timers/promises";
import { memberNamed, type Spec } from "../../cluster-file/spec.ts";
import { questionFor } from "../../engine/observe/question.ts";
import type { World } from "../../world/world.ts";
import type { Context } from "../connect/context.ts";
import { demandMembers } from "../run/check-options.ts";

export interface LogsOptions {
  /** Its name in the cluster file. */
  readonly member: string;
}

export interface FollowLogOptions extends LogsOptions {
  readonly onLines: (lines: NewLines) => void;
  /** Aborting ends the call. */
  readonly signal?: AbortSignal | undefined;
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

/**
 * The newest lines of a member's log, from its host: at most 200.
 * @param name of a member of the cluster file
 * @throws QuorateError E_SSH_* and others when its host cannot be reached
 */
export async function memberLog(spec: Spec, world: Pick<World, "host">, name: string): Promise<readonly string[]> {
  const host = await world.host(name).observe({ ...questionFor(spec, memberNamed(spec, name), []), log: true });
  if (host.reach === "unreachable") throw host.error;
  return host.service.logTail;
}
