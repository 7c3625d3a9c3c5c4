/** What every verb gets: the terminal, the common options, and the ways to write output. */
import { adviceWord } from "../base/errors/advice.ts";
import type { TextLayout } from "../render/error-text.ts";
import { jsonText, printable } from "../render/printable.ts";
import type { AccessFlags } from "./connection/flags.ts";
import { withoutPasswords } from "./connection/passwords.ts";
import { styleOf, type Terminal } from "./terminal.ts";

export interface CommonOptions {
  readonly file?: string;
  readonly json?: boolean;
  readonly verbose?: boolean;
  readonly quiet?: boolean;
  /** False with --no-color. */
  readonly color?: boolean;
  readonly access?: AccessFlags;
  readonly keyWords?: readonly string[];
  readonly acceptLoggedInput?: boolean | undefined;
}

export interface Session {
  readonly terminal: Terminal;
  readonly layout: TextLayout;
  readonly json: boolean;
  readonly verbose: boolean;
  /** The whole command line, for the lock and the journal. Passwords are replaced. */
  readonly command: string;
  /** Path of the cluster file, as the operator typed it or by default. */
  readonly file: string;
  readonly fileFrom: "flag" | "variable" | "default";
  /** etcdctl's flags, as far as the verb has them. */
  readonly access: AccessFlags;
  /** As in `Invocation`. */
  readonly keyWords: readonly string[];
  /** The flag of that name, which holds for every part of the command. */
  readonly acceptLoggedInput?: boolean | undefined;
  /** Where nothing names a cluster, the members' files are looked for on this machine. */
  readonly isForRepair?: boolean | undefined;
  /** Print lines on standard output; nothing with --json. Control characters in them are made visible. */
  print(...lines: readonly string[]): void;
  /** Print lines on standard error; nothing with --json. */
  note(...lines: readonly string[]): void;
  /** Print lines on standard error, also with --json. */
  warn(...lines: readonly string[]): void;
  /** Print a question on standard error, without a line break. */
  put(text: string): void;
  /** Replace the live lines at the end of the terminal. Other output, such as `finished`, stays above them. */
  live(lines: readonly string[], finished?: readonly string[]): void;
  /** Remove the live lines while a question is open. */
  hold(asking: boolean): void;
  /** Print a JSON value on standard output, over several lines; only with --json. */
  answer(value: object): void;
  /** Print a JSON value on one line of standard output; only with --json. */
  event(value: object): void;
}

/** A variable names the file for the next command too. */
export const fileWords = ({ file, fileFrom }: Pick<Session, "file" | "fileFrom">): string[] =>
  fileFrom === "flag" && file !== "cluster.yaml" ? ["-f", file] : [];

/** Exit codes. Only `plan` and `keys diff` use `changes`. */
export const exit = { done: 0, trouble: 1, changes: 2, degraded: 3, interrupted: 130 } as const;

/** Version of the `--json` output. It is raised when a field is renamed, removed or changes its meaning. */
export const format = 1;

export function openSession(terminal: Terminal, options: CommonOptions, argv: readonly string[] = []): Session {
  const json = options.json === true;
  const style = styleOf(options.color !== false && terminal.colour);
  const file = fileOf(options, terminal);
  let shown: readonly string[] = [];
  let held = false;
  /** The carriage return is needed because the terminal may echo Ctrl-C and leave the cursor behind it. */
  const replace = (write: () => void, lines: readonly string[]): void => {
    if (shown.length > 0) terminal.out.write(`\r\u001b[${shown.length}A\u001b[0J`);
    write();
    shown = lines;
    if (shown.length > 0) terminal.out.write(`${shown.join("\n")}\n`);
  };
  const write = (stream: NodeJS.WritableStream, lines: readonly string[]): void => {
    if (lines.length > 0) replace(() => void stream.write(printable(`${lines.join("\n")}\n`)), shown);
  };
  /** A live line with a line break would shift the next update. */
  const oneLine = (line: string): string => printable(line).replaceAll(/[\n\t]/g, " ");
  return {
    terminal,
    layout: {
      style,
      width: terminal.width,
      brief: options.verbose !== true,
      cwd: terminal.cwd,
      fileWords: fileWords(file),
    },
    json,
    verbose: options.verbose === true,
    command: ["quorate", ...withoutPasswords(argv).map(adviceWord)].join(" "),
    ...file,
    access: options.access ?? {},
    keyWords: options.keyWords ?? [],
    acceptLoggedInput: options.acceptLoggedInput,
    print: (...lines) => write(terminal.out, json ? [] : lines),
    note: (...lines) => write(terminal.err, json ? [] : lines),
    warn: (...lines) => write(terminal.err, lines),
    put: (text) => void terminal.err.write(printable(text)),
    live(lines, finished = []) {
      if (held) return write(terminal.out, finished);
      const above = finished.map((line) => `${oneLine(line)}\n`).join("");
      replace(() => above !== "" && terminal.out.write(above), lines.map(oneLine));
    },
    hold(asking) {
      if (asking) replace(() => undefined, []);
      held = asking;
    },
    event: (value) => write(terminal.out, json ? [jsonText({ format, ...value })] : []),
    answer: (value) => write(terminal.out, json ? [jsonText({ format, ...value }, 2)] : []),
  };
}

function fileOf({ file }: CommonOptions, { env }: Terminal): Pick<Session, "file" | "fileFrom"> {
  if (file !== undefined) return { file, fileFrom: "flag" };
  const named = env["QUORATE_FILE"];
  return named ? { file: named, fileFrom: "variable" } : { file: "cluster.yaml", fileFrom: "default" };
}
