/** A session of the command line with a terminal in memory: tests read what was printed, and type lines. */
import { PassThrough, Writable } from "node:stream";
import { openSession, type CommonOptions, type Session } from "../../src/cli/session.ts";

export interface FakeTerminal {
  readonly session: Session;
  readonly out: () => string;
  readonly err: () => string;
  type(line: string): void;
  /** Ends the input, as Ctrl-D does. */
  endInput(): void;
}

export function fakeTerminal({
  interactive = false,
  env = {},
  ...options
}: CommonOptions & { interactive?: boolean; env?: Readonly<Record<string, string>> } = {}): FakeTerminal {
  const [out, err] = [collect(), collect()];
  const input = new PassThrough();
  const terminal = {
    out: out.stream,
    err: err.stream,
    in: input,
    env,
    cwd: "/",
    interactive,
    colour: false,
    width: 80,
  };
  return {
    session: openSession(terminal, options),
    out: out.text,
    err: err.text,
    type: (line) => void input.write(`${line}\n`),
    endInput: () => void input.end(),
  };
}

/** A writable stream that keeps its text in memory. */
export function collect(): { stream: Writable; text: () => string } {
  let all = "";
  const stream = new Writable({
    write(chunk: Buffer | string, _encoding, done) {
      all += chunk.toString();
      done();
    },
  });
  return { stream, text: () => all };
}
