/** The tree of commander's commands for one command line. Only the verb that is called is loaded and declared. */
import { Command, type HelpConfiguration } from "commander";
import { versionOfQuorate } from "../../base/files/package-file.ts";
import { printable } from "../../render/printable.ts";
import type { Terminal } from "../terminal.ts";
import { helpWidth, type Verb, type VerbGroup } from "../verb.ts";
import { verbNamed, verbs } from "../verbs.ts";
import { declareConnectTopic, fullHelp, shortHelp } from "./help.ts";
import { refuseMissingValue } from "./missing-value.ts";
import { commonOptions, overview } from "./overview.ts";
import { refuseRepeats } from "./repeats.ts";
import { asksForHelp, operandPositions, subcommandFirst } from "./words.ts";

/** Called when the words were accepted, with the verb or subcommand and the command that has its arguments. */
export type Act = (verb: Verb, command: Command) => Promise<void>;

export interface Tree {
  readonly program: Command;
  /** The verb or subcommand that the words name, if any. */
  readonly command: Command | undefined;
  /** The words, in the order in which `program` parses them. */
  readonly words: readonly string[];
}

/** @param typed the command line without node and script */
export async function treeFor(typed: readonly string[], terminal: Terminal, act: Act): Promise<Tree> {
  const allAt = typed.slice(0, typed.includes("--") ? typed.indexOf("--") : undefined).indexOf("--help-all");
  const words = allAt < 0 ? typed : typed.with(allAt, "--help");
  // For a mistyped option, commander suggests only those that the help shows.
  const program = programOf(terminal, allAt < 0 && asksForHelp(words) ? shortHelp : fullHelp);
  program.helpInformation = () => overview(allAt >= 0);
  const [at = words.length] = operandPositions(words, [program]);
  if (words[at] === "connect" && asksForHelp(words)) declareConnectTopic(program);
  const entry = verbNamed(words[at] ?? "");
  const command = program.commands.find((one) => one.name() === entry?.name);
  if (entry === undefined || command === undefined) return { program, command, words };
  const { verb } = await entry.load();
  if ("run" in verb) {
    declareVerb(command, verb, act);
    refuseRepeats(command);
    refuseMissingValue(command, words);
    return { program, command, words };
  }
  declareGroup(command, verb, act);
  // commander would print the help, which a program that asked for JSON cannot read.
  if (operandPositions(words, [program, ...command.commands]).length === 1)
    command.action(() => command.error(`\`${entry.name}\` needs one of: ${Object.keys(verb.subcommands).join(", ")}`));
  const arranged = subcommandFirst(command, words.slice(at + 1), verb.byDefault);
  refuseMissingValue(arranged.command, arranged.words);
  return { program, command: arranged.command, words: [...words.slice(0, at + 1), ...arranged.words] };
}

function programOf(terminal: Terminal, help: HelpConfiguration): Command {
  const width = Math.min(terminal.width, helpWidth);
  const program = new Command("quorate")
    .version(versionOfQuorate(), "-V, --version", "print quorate's version")
    .helpOption("-h, --help", "show help")
    .helpCommand("help [command]", "show help for a command")
    .configureHelp(help)
    .configureOutput({
      writeOut: (text) => void terminal.out.write(printable(text)),
      writeErr: (text) => void terminal.err.write(printable(text)),
      outputError: () => undefined,
      getOutHelpWidth: () => width,
      getErrHelpWidth: () => width,
    })
    .exitOverride();
  for (const [flags, text] of commonOptions) program.option(flags, text);
  refuseRepeats(program);
  for (const { name, alias, summary } of verbs) {
    const command = program.command(name).summary(summary).description(summary).helpCommand(false);
    if (alias !== undefined) command.alias(alias);
  }
  return program;
}

function declareVerb(command: Command, verb: Verb, act: Act): void {
  verb.declare(command);
  command.action(() => act(verb, command));
}

function declareGroup(command: Command, group: VerbGroup, act: Act): void {
  group.declare(command);
  for (const [name, subcommand] of Object.entries(group.subcommands)) {
    const summary = name === group.byDefault ? `${subcommand.summary} (default)` : subcommand.summary;
    const own = command.command(name).summary(summary).description(summary);
    declareVerb(own, subcommand, act);
  }
  for (const subcommand of command.commands) refuseRepeats(subcommand);
}

/** The words after "quorate" that name a command, such as "keys ls". */
export const callOf = (command: Command): string =>
  command.parent?.parent ? `${command.parent.name()} ${command.name()}` : command.name();
