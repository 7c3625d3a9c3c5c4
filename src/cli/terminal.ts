/** The terminal that a verb writes to and reads from: the process's own, or one that a test supplies. */
import { basename } from "node:path";
import { isatty } from "node:tty";
import { coloured, plain, type Style } from "../render/style.ts";

export interface Terminal {
  readonly out: NodeJS.WritableStream;
  readonly err: NodeJS.WritableStream;
  readonly in: NodeJS.ReadableStream;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly cwd: string;
  /** Standard input and output are terminals, so questions can be asked and lines rewritten. */
  readonly interactive: boolean;
  /** Standard output gets colours, unless --no-color is set. */
  readonly colour: boolean;
  readonly width: number;
  /** A verb for which nothing names a cluster may look for one on this machine. Tests set QUORATE_FIND=off. */
  readonly findsHere?: boolean;
  /** The program was started as `kubectl quorate`. */
  readonly isKubectlPlugin?: boolean;
}

/**
 * Ignore write errors: the reader (such as `head`) may close early, and that must not stop a run midway. Output that is
 * lost for another reason, such as a full disk, sets the exit code to 1.
 */
function guarded(stream: NodeJS.WriteStream): NodeJS.WriteStream {
  if (stream.listenerCount("error") > 0) return stream;
  return stream.on("error", ({ code }: NodeJS.ErrnoException) => {
    if (code !== "EPIPE") process.exitCode = 1;
  });
}

/** Columns per line when nothing states them, and the most that are used of a terminal. */
const usualWidth = 80;
const widest = 140;

/** The terminal's width, or else that of COLUMNS. @param columns undefined or 0 when no terminal reports any */
export function lineWidth(env: Terminal["env"], columns: number | undefined): number {
  if (columns !== undefined && columns > 0) return Math.min(columns, widest);
  const stated = env["COLUMNS"] ?? "";
  return /^[1-9]\d{0,5}$/.test(stated) ? Number(stated) : usualWidth;
}

export function processTerminal(): Terminal {
  const { env } = process;
  const onTerminal = isatty(1);
  return {
    // Opening these costs some milliseconds each, so none is opened before it is used.
    get out() {
      return guarded(process.stdout);
    },
    get err() {
      return guarded(process.stderr);
    },
    get in() {
      return process.stdin;
    },
    env,
    cwd: process.cwd(),
    interactive: onTerminal && isatty(0),
    findsHere: env["QUORATE_FIND"] !== "off",
    // The executable has its name only in argv0.
    isKubectlPlugin: [process.argv0, process.argv[1] ?? ""].some((path) => basename(path) === "kubectl-quorate"),
    colour: wantsColour(env, onTerminal),
    width: lineWidth(env, onTerminal ? process.stdout.columns : undefined),
  };
}

/** Colour on terminals only; NO_COLOR (any value) forbids it, FORCE_COLOR (any value but 0) demands it. */
export function wantsColour(env: Readonly<Record<string, string | undefined>>, isTerminal: boolean): boolean {
  const [no, force] = [env["NO_COLOR"], env["FORCE_COLOR"]];
  if (no !== undefined && no !== "") return false;
  if (force !== undefined && force !== "") return force !== "0" && force !== "false";
  return isTerminal && env["TERM"] !== "dumb";
}

export const styleOf = (colour: boolean): Style => (colour ? coloured : plain);
