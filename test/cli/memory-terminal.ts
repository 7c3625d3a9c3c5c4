/** Runs the command line in this process, with a terminal in memory. */
import { PassThrough } from "node:stream";
import { parseOnly, run } from "../../src/cli/program.ts";
import type { Terminal } from "../../src/cli/terminal.ts";
import { collect } from "./fake-terminal.ts";

export interface Said {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

export interface Sitting {
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** Lines that an operator types. Without them, the command has no interactive terminal. */
  readonly typed?: readonly string[];
  readonly colour?: boolean;
  readonly width?: number;
  readonly isKubectlPlugin?: boolean;
}

function open(sitting: Sitting) {
  const [out, err] = [collect(), collect()];
  const input = new PassThrough();
  for (const line of sitting.typed ?? []) input.write(`${line}\n`);
  const terminal: Terminal = {
    ...{ out: out.stream, err: err.stream, in: input },
    env: sitting.env ?? {},
    cwd: sitting.cwd ?? "/nowhere",
    interactive: sitting.typed !== undefined,
    colour: sitting.colour ?? false,
    width: sitting.width ?? 80,
    isKubectlPlugin: sitting.isKubectlPlugin,
  };
  return { terminal, out, err };
}

/** Rejects when the parser refuses these arguments. Nothing is run. */
export const parsedCommand = (argv: readonly string[]) => parseOnly(argv, open({}).terminal);

/** The same, without the result. */
export const parse = (argv: readonly string[]): Promise<void> => parsedCommand(argv).then(() => undefined);

/** Runs quorate with these arguments. */
export async function quorate(argv: readonly string[], sitting: Sitting = {}): Promise<Said> {
  const { terminal, out, err } = open(sitting);
  const code = await run(argv, terminal);
  return { code, out: out.text(), err: err.text() };
}
