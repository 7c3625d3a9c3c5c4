/** Parses the output of read-logs.sh. Pure; accepts any input. */
import { fieldsOf, type Sections } from "../observe/observe-sections.js";
import type { HostLine, HostLogs } from "./examination.js";

/** A host's whole answer may have 8 MiB. */
export const logBytes = 6_291_456;

const longestText = 500;

export function logsIn(sections: Sections, asked: { readonly lines: number; readonly seconds: number }): HostLogs {
  const lines = sections.lines("log");
  const isFull = (sections.body("log")?.length ?? 0) >= logBytes;
  const unit = fieldsOf(sections.lines("unit"), "=");
  return {
    // The limit in bytes has cut the first line.
    lines: isFull ? lines.slice(1) : lines,
    isCut: isFull || lines.length >= asked.lines,
    start: sections.lines("start"),
    supervisor: sections.lines("supervisor").map(journalLine),
    kernel: sections.has("kernel") ? sections.lines("kernel").map(journalLine) : ringLines(sections, asked.seconds),
    lastPid: amountIn(unit["ExecMainPID"] ?? sections.text("record")),
    memoryLimitBytes: amountIn(unit["MemoryMax"]) ?? amountIn(unit["MemoryLimit"]),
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
