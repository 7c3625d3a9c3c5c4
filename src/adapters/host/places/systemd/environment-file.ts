/** Parses a unit's environment file as systemd does. Pure; see EnvironmentFile= in systemd.exec(5). */

/** A host sends no more of a text file. */
const mostBytes = 256 * 1024;

/** A later line overrides an earlier one, so the start of a file does not tell any value. */
export const isCutOff = (text: string): boolean => Buffer.byteLength(text) >= mostBytes;

/** Quotes may span lines, and count only at the start of a value or after other quotes. */
const quoted = String.raw`(?:'[^']*'?|"(?:[^"\\]|\\[^])*"?)[ \t]*`;
/** A bare CR ends a line too, unless a backslash is before it. */
const restOfLine = String.raw`(?:[^\\\r\n]|\\[^])*`;
const assignment = String.raw`([^ \t\r\n][^=\r\n]*)(?:=[ \t]*((?:${quoted})*)(${restOfLine}))?`;
const newerEntry = new RegExp(String.raw`[#;][^\r\n]*|${assignment}`, "g");
/** Before systemd 254, a backslash also continues a comment. */
const olderEntry = new RegExp(`[#;]${restOfLine}|${assignment}`, "g");

/** @param systemd the version that reads it; by default the newest */
export function environmentFileOf(text: string, systemd = Infinity): Record<string, string> {
  const variables: Record<string, string> = {};
  const entry = systemd < 254 ? olderEntry : newerEntry;
  for (const [, written = "", inQuotes, rest = ""] of text.matchAll(entry)) {
    const name = written.trimEnd();
    if (inQuotes !== undefined && /^[A-Za-z_]\w*$/.test(name)) variables[name] = unquoted(inQuotes) + unescaped(rest);
  }
  return variables;
}

const unquoted = (text: string): string =>
  text.replace(
    /(?:'([^']*)'?|"((?:[^"\\]|\\[^])*)"?)[ \t]*/g,
    (_, single?: string, double: string = "") => single ?? double.replace(/\\(?:\n|(["\\$`]))/g, "$1"),
  );

/** Spaces at the end are dropped, unless they are escaped. */
const unescaped = (text: string): string => text.replace(/\\[\r\n]|\\([^])|[ \t]+$|([ \t]+)/g, "$1$2");
