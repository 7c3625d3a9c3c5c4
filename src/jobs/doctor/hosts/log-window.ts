/** Which lines of a member's log are judged. Pure. */
import type { HostLogs } from "../../../adapters/host/host.ts";

const zonedTime = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:?\d\d)/;

/** Lines that follow a start by more than this do not describe it. */
const startMs = 60_000;

interface TimedText {
  readonly text: string;
  /** That of the line before it, when it has none. */
  readonly at: number | undefined;
}

function withTimes(lines: readonly string[]): TimedText[] {
  let at: number | undefined;
  return lines.map((text) => {
    at = Date.parse(zonedTime.exec(text.slice(0, 200))?.[0] ?? "") || at;
    return { text, at };
  });
}

/** Without what the member and its supervisor have logged earlier. A line whose time is unknown is kept. */
export function logsSince(logs: HostLogs, begin: number): HostLogs {
  const isLater = ({ at = begin }: { readonly at?: number | undefined }): boolean => at >= begin;
  const later = (lines: readonly string[]): string[] =>
    withTimes(lines)
      .filter(isLater)
      .map(({ text }) => text);
  return { ...logs, lines: later(logs.lines), start: later(logs.start), supervisor: logs.supervisor.filter(isLater) };
}

export interface LogWindow {
  readonly lines: string[];
  /** The host has more lines of that time than were read. */
  readonly isCut: boolean;
}

/**
 * The recent lines, and those of the last start. A line whose time is unknown is kept.
 * @param end of the window, by the host's clock; undefined for the log's own end, as for a member that is down
 */
export function logWindow(
  logs: Pick<HostLogs, "lines" | "start" | "isCut" | "cutByTime">,
  windowMs: number,
  end: number | undefined,
): LogWindow {
  // A start alone would pass for a process that has not come further.
  if (logs.lines.length === 0 && logs.cutByTime?.includes("log") === true) return { lines: [], isCut: true };
  const tail = withTimes(logs.lines);
  const from = (end ?? tail.at(-1)?.at ?? 0) - windowMs;
  const isRecent = ({ at = from }: TimedText): boolean => at >= from;
  const beginning = withTimes(logs.start);
  const startedAt = beginning[0]?.at ?? Number.POSITIVE_INFINITY;
  const start = beginning.filter(({ at = 0 }) => at <= startedAt + startMs).map(({ text }) => text);
  const inTail = new Set(logs.lines);
  const inStart = new Set(start);
  const kept = tail.filter((line) => isRecent(line) || inStart.has(line.text)).map(({ text }) => text);
  const overlap = start.findIndex((text) => inTail.has(text));
  return {
    lines: [...(overlap < 0 ? start : start.slice(0, overlap)), ...kept],
    isCut: logs.isCut && tail.every(isRecent),
  };
}
