/** The parts of which patterns make their readers. */
import type { LineFacts, LogLine } from "../pattern.ts";

export type Read = (line: LogLine) => LineFacts | undefined;

export const fieldOf = ({ fields }: LogLine, name: string): string =>
  typeof fields[name] === "string" ? fields[name] : "";

export const textOf = (line: LogLine): string => `${line.message} ${fieldOf(line, "error")}`.slice(0, 8000);

/** etcd exits after these, although it logs them as warnings or errors. */
const lastWords =
  /^(?:failed to verify flags|error verifying flags|failed to start(?: etcd)?$|creating \w+ listener failed)/;

/** Go's HTTP server catches the panic of a handler, and the process goes on. */
export const isCaughtPanic = (line: LogLine): boolean =>
  line.message.includes("http: panic serving ") ||
  (line.level === "panic" && fieldOf(line, "stacktrace").includes("net/http.(*conn).serve"));

/** Without a level: a panic, the shell that starts etcd, or an old version under systemd. */
const isFatal = (line: LogLine): boolean =>
  (["fatal", "panic", ""].includes(line.level) || lastWords.test(line.message)) && !isCaughtPanic(line);

/** etcd logs many of these texts also where it goes on. */
export const ifFatal =
  (read: Read = () => ({})): Read =>
  (line) =>
    isFatal(line) ? read(line) : undefined;

/** The named groups of the first expression that matches are the fields. */
export const groups =
  (...expressions: readonly RegExp[]): Read =>
  (line) => {
    const text = textOf(line);
    const found = expressions.map((expression) => expression.exec(text)).find((match) => match !== null);
    const named = Object.entries(found?.groups ?? {}).filter(([, value]) => value !== undefined);
    return found ? { fields: Object.fromEntries(named) } : undefined;
  };

export const unless =
  (other: RegExp, read: Read = () => ({})): Read =>
  (line) =>
    other.test(textOf(line)) ? undefined : read(line);
