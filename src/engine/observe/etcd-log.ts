/** Turns etcd's JSON log lines into readable text. */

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

/** Every line that may say why etcd ended. */
export const seriousLines = (log: readonly string[]): string[] =>
  log
    .map(readable)
    .filter(({ level }) => !["debug", "info", "warn"].includes(level))
    .map(({ text }) => text);

function readable(line: string): { readonly level: string; readonly text: string } {
  if (!line.startsWith("{")) return { level: "", text: line };
  try {
    const { level, ts, msg, ...more } = JSON.parse(line) as Record<string, string | undefined>;
    const text = [ts, level, msg].filter((part) => part !== undefined).join(" ");
    const about = more["error"] ?? more["environment-variable"];
    return { level: level ?? "", text: about === undefined ? text : `${text}: ${about}` };
  } catch {
    return { level: "", text: line };
  }
}
