/**
 * Runs the operator's own kubectl, docker or podman. execa 9 is wrong for it: after its timeout it still waits for each
 * child that holds the program's output, as a login plug-in of kubectl does.
 */
import { execFile, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { lostShell } from "../../commands/command-failure.ts";
import { shellProgram } from "../../shell-loop.ts";
import { Shell, type Ending } from "../../shell.ts";
import type { QuorateError } from "../../../../base/errors/errors.ts";

export interface Ended {
  /** undefined: it was killed, as after its timeout. `missing` if there is no such program. */
  readonly status: number | undefined;
  readonly stdout: Buffer;
  readonly stderr: string;
}

/** As a shell reports it. */
export const missing = 127;

/** Long enough to pull an image, or to log in with a browser. */
export const programTimeoutMs = 180_000;

const outputLimit = 256 * 2 ** 20;

/** Never rejects. */
export function runProgram(argv: readonly string[], env: NodeJS.ProcessEnv, input = ""): Promise<Ended> {
  const [program = "", ...args] = argv;
  const options = { env, encoding: "buffer", timeout: programTimeoutMs, maxBuffer: outputLimit } as const;
  return new Promise((resolve) => {
    const child = execFile(program, args, options, (error, stdout, stderr) => {
      const code = error === null ? 0 : error.code;
      const ofExit = typeof code === "number" ? code : undefined;
      resolve({ status: code === "ENOENT" ? missing : ofExit, stdout, stderr: stderr.toString("utf8").trim() });
    });
    child.stdin?.on("error", () => undefined).end(input);
  });
}

/**
 * quorate's shell in a container.
 * @param enter the command that runs a program there
 * @param failure for when the shell never became ready
 */
export function openShellBy(
  name: string,
  enter: readonly string[],
  env: NodeJS.ProcessEnv,
  failure: (stderr: string) => QuorateError,
): Shell {
  const nonce = randomBytes(12).toString("hex");
  const [program, ...args] = [...enter, "/bin/sh", "-c", shellProgram(nonce)];
  const child = spawn(program, args, { detached: true, stdio: "pipe", env });
  const explain = (ending: Ending): QuorateError =>
    ending.ready ? lostShell(name, ending) : failure(ending.stderr || ending.reason);
  return new Shell(child, { name, nonce, explain });
}
