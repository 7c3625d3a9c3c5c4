/** The command line: parsed by commander, one verb at a time. */
import { Command, CommanderError } from "commander";
import { printable } from "../render/printable.js";
import { exit, openSession, type CommonOptions } from "./session.js";
import { versionOfQuorate } from "../base/files/package-file.js";
import type { Terminal } from "./terminal.js";
import { verbs } from "./verbs.js";
import type { Verb } from "./verb.js";

/** @param argv without node and script. @returns the exit code; never rejects */
export async function run(argv: readonly string[], terminal: Terminal): Promise<number> {
  let code: number = exit.done;
  const program = programOf(terminal, argv, (result) => {
    code = result;
  });
  try {
    await program.parseAsync(withoutHabits(argv), { from: "user" });
    return code;
  } catch (error) {
    // Without a verb, the help that was printed is the whole message.
    if (error instanceof CommanderError && (error.exitCode === 0 || error.code === "commander.help"))
      return error.exitCode;
    const { printFailure } = await import("./print-failure.js");
    const verb = argv.find((word) => verbNamed(word) !== undefined);
    return printFailure(error, openSession(terminal, program.opts<CommonOptions>()), verb);
  }
}

export const verbNamed = (word: string): (typeof verbs)[number] | undefined =>
  verbs.find(({ name, alias }) => name === word || alias === word);

/** Accept commands of other tools. `help VERB` becomes `VERB --help`, for which the verb declares its options. */
function withoutHabits(argv: readonly string[]): string[] {
  const [first, second, ...rest] = argv;
  if ((first === "version" || first === "-v") && second === undefined) return ["--version"];
  if (first === "member" && second === "list") return ["status", ...rest];
  if (first === "help" && second !== undefined) return verbNamed(second) === undefined ? [second] : [second, "--help"];
  return [...argv];
}

/** The tree of commands. Verbs have no options yet: each declares them when it is about to be parsed. */
export function programOf(terminal: Terminal, argv: readonly string[], ended: (code: number) => void): Command {
  const program = new Command("quorate");
  const declared = new Map<string, Verb>();
  program
    .version(versionOfQuorate(), "-V, --version", "print quorate's version")
    .helpOption("-h, --help", "show help")
    .helpCommand("help [verb]", "show help for a verb")
    .configureHelp({ showGlobalOptions: true })
    .configureOutput({
      writeOut: (text) => void terminal.out.write(printable(text)),
      writeErr: (text) => void terminal.err.write(printable(text)),
      outputError: () => undefined,
      getOutHelpWidth: () => terminal.width,
      getErrHelpWidth: () => terminal.width,
    })
    .exitOverride()
    .hook("preSubcommand", async (_, command) => {
      const name = command.name();
      const loaded = declared.has(name) ? undefined : await verbNamed(name)?.load();
      if (loaded === undefined) return;
      loaded.verb.declare(command);
      declared.set(name, loaded.verb);
    });
  for (const [flags, text] of commonOptions) program.option(flags, text);
  program.helpInformation = overview;
  for (const { name, alias, summary } of verbs) {
    const command = program.command(name).description(summary).allowExcessArguments(false);
    if (alias !== undefined) command.alias(alias);
    command.action(async () => {
      const session = openSession(terminal, program.opts<CommonOptions>(), argv);
      ended((await declared.get(name)?.run(session, command.args, command.opts())) ?? exit.done);
    });
  }
  return program;
}

/** Options that every verb has: flags, and what they do. */
export const commonOptions = [
  ["-f, --file <path>", "the cluster file; default: QUORATE_FILE, else cluster.yaml"],
  ["--json", "print JSON"],
  ["--verbose", "print every step, and the causes of errors"],
  ["--no-color", "no colour, as with NO_COLOR"],
] as const;

const otherOptions = [
  ["-V, --version", "print quorate's version"],
  ["-h, --help", "show help"],
] as const;

export function overview(): string {
  const terms = verbs.map(
    ({ name, alias, summary }) => [alias === undefined ? name : `${name}, ${alias}`, summary] as const,
  );
  const lines = (rows: readonly (readonly [string, string])[]): string =>
    rows.map(([term, text]) => `  ${term.padEnd(20)}${text}`).join("\n");
  return `Usage: quorate VERB [options]

Builds highly available etcd clusters from the official etcd binaries, and maintains them.

Verbs:
${lines(terms)}

Options of every verb:
${lines([...commonOptions, ...otherOptions])}

Begin with:
  $ quorate init --hosts local && quorate up    three members on this machine
  $ quorate help up                             help for one verb
`;
}
