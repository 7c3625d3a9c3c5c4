/** Parses the output of read-logs.sh. Pure; accepts any input. */
import { fieldsOf, type Sections } from "../observe/observe-sections.ts";
import type { HostLine, HostLogs, LogPart } from "./examination.ts";

/** A host's whole answer may have 8 MiB. */
export const logBytes = 6_291_456;

const longestText = 500;

const parts: readonly LogPart[] = ["log", "start", "supervisor", "kernel", "denials"];

export function logsIn(sections: Sections, asked: { readonly lines: number; readonly seconds: number }): HostLogs {
  const cut = sections.lines("cut");
  // A runtime that did not answer in time matters only if no other has the log.
  const isLogCut = cut.includes("log") || (cut.includes("runtime") && !sections.has("log"));
  const cutByTime = parts.filter((part) => (part === "log" ? isLogCut : cut.includes(part)));
  const isFull = (sections.body("log")?.length ?? 0) >= logBytes;
  const lines = logLines(sections, cut, isFull);
  const unit = fieldsOf(sections.lines("unit"), "=");
  const denials = cut.includes("denials") ? [] : sections.lines("denials").map(auditLine);
  return {
    lines,
    isCut: isFull || isLogCut || lines.length >= asked.lines,
    ...(cutByTime.length > 0 && { cutByTime }),
    ...(denials.length > 0 && { denials }),
    // A search that was cut off may have found an earlier start than the last.
    start: cut.includes("start") ? [] : sections.lines("start"),
    supervisor: oldestFirst(sections, "supervisor").map(journalLine),
    kernel: sections.has("kernel")
      ? oldestFirst(sections, "kernel").map(journalLine)
      : ringLines(sections, asked.seconds),
    lastPid: amountIn(unit["ExecMainPID"] ?? sections.text("record")),
    memoryLimitBytes: amountIn(unit["MemoryMax"]) ?? amountIn(unit["MemoryLimit"]),
  };
}

/** Of read-starts.sh. Where the newest lines were cut off, an old start would pass for the last. */
export const startsIn = (sections: Sections): string[] =>
  sections.lines("cut").includes("starts") && !isReversed(sections, "starts") ? [] : oldestFirst(sections, "starts");

/** Whatever was cut off, the lines end with the newest. Older ones alone would pass for the present. */
function logLines(sections: Sections, cut: readonly string[], isFull: boolean): string[] {
  if (isReversed(sections, "log")) return oldestFirst(sections, "log");
  if (cut.includes("log")) return cut.includes("newest") ? [] : sections.lines("newest");
  // The limit in bytes has cut the first line.
  return sections.lines("log").slice(isFull ? 1 : 0);
}

const isReversed = (sections: Sections, key: string): boolean => sections.all(key)[0]?.words[0] === "reversed";

function oldestFirst(sections: Sections, key: string): string[] {
  if (!isReversed(sections, key)) return sections.lines(key);
  const text = sections.text(key) ?? "";
  // A limit may have ended the last line in its middle.
  const whole = text.slice(0, text.lastIndexOf("\n") + 1);
  // journalctl indents the further lines of an entry, and these keep their order.
  const entries = whole.split(/\n(?! )/).toReversed();
  return entries.flatMap((entry) => entry.split("\n")).filter((line) => line !== "");
}

/** `type=AVC msg=audit(SECONDS.MILLISECONDS:SERIAL): TEXT` */
function auditLine(line: string): HostLine {
  const [, seconds, text = line] = /audit\((\d+\.\d+):\d+\): (.*)$/.exec(line) ?? [];
  return {
    at: seconds === undefined ? undefined : Math.round(Number(seconds) * 1_000),
    text: text.slice(0, longestText),
  };
}

/** A number above 0 at the beginning; undefined for "infinity", and for the huge number that means the same. */
function amountIn(text: string | undefined): number | undefined {
  const digits = /^[1-9]\d{0,14}\b/.exec(text ?? "")?.[0];
  return digits === undefined ? undefined : Number(digits);
}

/** `SECONDS.MICROSECONDS HOST PROGRAM[PID]: TEXT` */
function journalLine(line: string): HostLine {
  const [, seconds, text = line] = /^(\d+\.\d+) \S+ \S+: (.*)$/.exec(line) ?? [];
  return {
    at: seconds === undefined ? undefined : Math.round(Number(seconds) * 1_000),
    text: text.slice(0, longestText),
  };
}

/** dmesg prints `[SECONDS SINCE THE BOOT] TEXT`. */
function ringLines(sections: Sections, maxAgeSeconds: number): HostLine[] | undefined {
  if (!sections.has("dmesg")) return undefined;
  const [now = Number.NaN, uptime = Number.NaN] = sections.all("now")[0]?.words.map(Number) ?? [];
  return sections.lines("dmesg").flatMap((line) => {
    const [, sinceBoot, text = line] = /^\[ *(\d+\.\d+)\] ?(.*)$/.exec(line) ?? [];
    const age = uptime - Number(sinceBoot);
    const at = Math.round((now - age) * 1_000);
    return age > maxAgeSeconds ? [] : [{ at: Number.isNaN(at) ? undefined : at, text: text.slice(0, longestText) }];
  });
}
