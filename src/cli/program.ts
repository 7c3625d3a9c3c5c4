/** The command line: parse the words, run the verb, and print what it throws. */
import { CommanderError, type Command } from "commander";
import { accessFlagsOf } from "./connection/flags.ts";
import { withEtcdctlHabits } from "./connection/words.ts";
import { withCommandAccess } from "./interrupt.ts";
import { withoutWriteOut } from "./parser/etcdctl.ts";
import { withKube, withoutNamespace } from "./parser/kubectl.ts";
import { callOf, treeFor, type Act, type Tree } from "./parser/tree.ts";
import { withoutHabits } from "./parser/words.ts";
import { quietSession } from "./quiet.ts";
import { exit, openSession, type CommonOptions, type Session } from "./session.ts";
import type { Terminal } from "./terminal.ts";
import { verbNamed } from "./verbs.ts";
import { keyWordsOf } from "./connection/key-words.ts";

/** @param argv without node and script. @returns the exit code; never rejects */
export async function run(argv: readonly string[], terminal: Terminal): Promise<number> {
  let code: number = exit.done;
  let tree: Tree | undefined;
  const sessionOf = (ofCommand?: CommonOptions): Session =>
    openSession(terminal, { ...tree?.program.opts<CommonOptions>(), ...ofCommand }, argv);
  try {
    const plugin = terminal.isKubectlPlugin === true ? withoutNamespace(argv) : undefined;
    tree = await treeOf(plugin?.argv ?? argv, terminal, async (verb, command) => {
      const flags = accessFlagsOf(command);
      const access = plugin === undefined ? flags : withKube(flags, command, plugin.namespace);
      const { acceptLoggedInput } = command.opts<CommonOptions>();
      const loud = sessionOf({ access, keyWords: keyWordsOf(command), acceptLoggedInput });
      const quiet = tree?.program.opts<CommonOptions>().quiet === true ? quietSession(loud) : undefined;
      const session = quiet ?? loud;
      try {
        code = await withCommandAccess(session, () => verb.run(session, command.args, command.opts()));
        if (code !== exit.done) quiet?.release();
      } catch (error) {
        quiet?.release();
        const { adviseOn } = await import("./connection/site-of-run.ts");
        adviseOn(error, session, verb);
        throw error;
      }
    });
    await tree.program.parseAsync(tree.words, { from: "user" });
    return code;
  } catch (error) {
    // Without a verb, the help that was printed is the whole message.
    if (error instanceof CommanderError && (error.exitCode === 0 || error.code === "commander.help"))
      return error.exitCode;
    const { printFailure } = await import("./print-failure.ts");
    const { parserFailure } = await import("./connection/parser-failure.ts");
    const failure = error instanceof CommanderError ? parserFailure(error, argv, tree) : error;
    return printFailure(failure, sessionOf(), tree?.command && callOf(tree.command));
  }
}

/**
 * Parse a command line without running it. Help and the version are printed to the terminal.
 * @returns the command with its values; undefined after help or the version
 * @throws CommanderError when the parser refuses it
 */
export async function parseOnly(argv: readonly string[], terminal: Terminal): Promise<Command | undefined> {
  let parsed: Command | undefined;
  const tree = await treeOf(argv, terminal, async (_, command) => {
    parsed = command;
  });
  await tree.program.parseAsync(tree.words, { from: "user" }).catch((error: unknown) => {
    if (!(error instanceof CommanderError && error.exitCode === 0)) throw error;
  });
  return parsed;
}

function treeOf(argv: readonly string[], terminal: Terminal, act: Act): Promise<Tree> {
  const words = withoutHabits(withEtcdctlHabits(withoutWriteOut(argv)), (word) => verbNamed(word) !== undefined);
  return treeFor(words, terminal, act);
}
