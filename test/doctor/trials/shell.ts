/** The shell of an operator, in which advised commands run as they were printed. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { commandsIn } from "../../harness/advice/commands.ts";
import { consenting } from "../../harness/advice/consent.ts";
import type { Ended } from "../../support/ended.ts";
import { execute } from "../../lab/execute.ts";
import { project } from "../../lab/folders.ts";
import type { Operator } from "../../lab/operator.ts";
import { etcdFolder } from "../../support/etcd-binaries.ts";
import { plainOutput } from "../../support/plain-output.ts";

export type Shell = (command: string) => Promise<Ended>;

const timeout = 300_000;

/** @param folder its working directory, which also takes quorate's state */
export function localShell(folder: string, version: string, env: Readonly<Record<string, string>> = {}): Shell {
  const variables = { ...plainOutput, XDG_STATE_HOME: join(folder, "state"), PATH: pathFor(folder, version), ...env };
  return (command) => execute(["sh", "-c", `cd "$0" && ${command}`, folder], { env: variables, timeout });
}

export function labShell(operator: Operator, version: string): Shell {
  const { folder, lab } = operator;
  const env = { ...operator.env, XDG_STATE_HOME: join(folder, "state"), PATH: pathFor(folder, version) };
  return (command) => lab.run(["sh", "-c", `cd "$0" && ${command}`, folder], { env, timeout });
}

function pathFor(folder: string, version: string): string {
  const bin = join(folder, "commands");
  mkdirSync(bin, { recursive: true });
  const main = join(project, "dist", "cli", "main.js");
  writeFileSync(join(bin, "quorate"), `#!/bin/sh\nexec ${quoted(process.execPath)} ${quoted(main)} "$@"\n`, {
    mode: 0o755,
  });
  return `${bin}:${etcdFolder(version)}:${process.env["PATH"] ?? ""}`;
}

export const quoted = (word: string): string => `'${word.replaceAll("'", `'\\''`)}'`;

/** Runs every command of the advice as it is printed, and agrees. @throws Error when there is none, or one fails */
export async function runAdvice(shell: Shell, advice: string): Promise<void> {
  const commands = commandsIn(advice);
  if (commands.length === 0) throw new Error(`no command to run in: ${advice}`);
  for (const command of commands) {
    const ended = await consenting((flags) => shell([command, ...flags].join(" ")), [], { givesName: false });
    if (ended.code !== 0) throw new Error(`${command}: exit ${ended.code}\n${ended.stdout}\n${ended.stderr}`);
  }
}
