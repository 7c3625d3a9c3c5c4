/** Turns etcd's JSON log lines into readable text. */
import { parseLine, withoutColours } from "./lines/parse-line.ts";

/** Maximum number of lines shown; `quorate logs` prints the others. */
const most = 5;

/** Log levels in groups, most severe first. "" is a line without a level: from a panic, the shell or systemd. */
const levels = [
  ["fatal", "panic"],
  ["error", "warn", ""],
] as const;

/** @returns the newest lines of the most severe group that occurs, without stack traces */
export function worstLines(log: readonly string[]): string[] {
  const lines = log.map(readable);
  const worst = levels.map((group) => lines.filter(({ level }) => group.some((one) => one === level)));
  return (worst.find((found) => found.length > 0) ?? lines).slice(-most).map(({ text }) => text);
}

function readable(line: string): { readonly level: string; readonly text: string } {
  const { format, level, message, fields } = parseLine(line);
  // Plain text is readable as it is, and each of its lines may say why etcd ended.
  if (format !== "json") return { level: "", text: withoutColours(line) };
  const text = [fields["ts"], level, message].filter((part) => typeof part === "string" && part !== "").join(" ");
  const about = fields["error"] ?? fields["environment-variable"];
  return { level, text: typeof about === "string" ? `${text}: ${about}` : text };
}
