/** `quorate completion SHELL`: print a completion script, which asks quorate for the candidates. */
import { exit, openSession, type Session } from "../session.ts";
import { examples, type Verb } from "../verb.ts";
import type { Command } from "commander";
import { readSpecFile } from "../../cluster-file/load.ts";
import { catalogue } from "../../base/errors/catalogue.ts";
import { treeFor } from "../parser/tree.ts";
import { operandPositions, valuedOption } from "../parser/words.ts";
import { openLedger } from "../../adapters/records/folder-ledger.ts";

/** Each script passes the words up to the cursor. When quorate returns nothing, the shell completes file names. */
const scripts = {
  bash: `_quorate() {
  mapfile -t COMPREPLY < <(quorate completion bash -- "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)
  [ \${#COMPREPLY[@]} -gt 0 ] && return
  compopt -o filenames 2>/dev/null
  mapfile -t COMPREPLY < <(compgen -f -- "\${COMP_WORDS[COMP_CWORD]}")
}
complete -F _quorate quorate`,
  zsh: `#compdef quorate
_quorate() {
  local -a found
  found=("\${(@f)$(quorate completion zsh -- "\${(@)words[2,CURRENT]}" 2>/dev/null)}")
  if [[ -n $found ]]; then _describe quorate found; else _files; fi
}
compdef _quorate quorate`,
  fish: `function __quorate
  set -l words (commandline -opc) (commandline -ct)
  quorate completion fish -- $words[2..] 2>/dev/null; or __fish_complete_path $words[-1]
end
complete -c quorate -f -a '(__quorate)'`,
};

const lineFor = {
  bash: (word: string) => word,
  zsh: (word: string, summary: string) => `${word.replaceAll(":", "\\:")}:${summary}`,
  fish: (word: string, summary: string) => `${word}\t${summary}`,
};

export const verb: Verb = {
  declare(command) {
    command
      .addArgument(command.createArgument("<shell>", "your shell").choices(Object.keys(scripts)))
      .argument("[words...]", "used by the script: print what can follow these words");
    examples(command, [
      ['eval "$(quorate completion bash)"', "in ~/.bashrc"],
      ['eval "$(quorate completion zsh)"', "in ~/.zshrc, after compinit"],
      ["quorate completion fish > ~/.config/fish/completions/quorate.fish", ""],
    ]);
  },

  async run(session, [name, ...words]) {
    const shell = name as keyof typeof scripts;
    const { print } = openSession(session.terminal, {}); // A shell reads the output, so --json is ignored.
    if (words.length === 0) {
      print(scripts[shell]);
      return exit.done;
    }
    const found = await candidates(session, words);
    print(...found.map(([word, summary]) => lineFor[shell](word, summary)));
    return found.length > 0 ? exit.done : exit.trouble;
  },
};

type Candidate = readonly [word: string, summary: string];

/** @param typed the words after `quorate`, the unfinished one included. @returns nothing where a file is expected */
async function candidates(session: Session, typed: readonly string[]): Promise<Candidate[]> {
  const isHelp = typed.length > 1 && typed[0] === "help";
  const finished = typed.slice(isHelp ? 1 : 0, -1);
  const { program, command } = await treeFor(finished, session.terminal, async () => undefined);
  const commands = command === undefined ? [program] : [command, program];
  const valued = valuedOption(finished.at(-1), commands);
  const found =
    valued !== undefined
      ? await wordsFor(session, /<(\w+)>/.exec(valued.flags)?.[1], valued.argChoices)
      : await operands(session, command ?? program, operandPositions(finished, commands).length);
  const flags = commands
    .flatMap(({ options }) => options)
    .map(({ long, short, description }): Candidate => [long ?? short ?? "", description]);
  const rest = valued === undefined && !isHelp ? flags : [];
  return [...found, ...rest].filter(([word]) => word.startsWith(typed.at(-1) ?? ""));
}

const namesOf = ({ commands }: Command): Candidate[] => commands.map((one) => [one.name(), one.summary()]);

/** What the next operand can be. @param count the operands typed so far, with the verb and the subcommand */
async function operands(session: Session, command: Command, count: number): Promise<Candidate[]> {
  const { parent, registeredArguments: all } = command;
  if (parent === null) return [...namesOf(command), ["help", "show help"]];
  if (command.commands.length > 0) return namesOf(command);
  const position = count - (parent.parent === null ? 1 : 2);
  // The default subcommand was assumed, and the next word may name another.
  if (position < 0) return namesOf(parent);
  const last = all.at(-1);
  const next = all[position] ?? (last?.variadic === true ? last : undefined);
  return wordsFor(session, next?.name(), next?.argChoices);
}

async function wordsFor(
  session: Session,
  what: string | undefined,
  choices: readonly string[] = [],
): Promise<Candidate[]> {
  if (what === "code") return Object.entries(catalogue).map(([code, { title }]) => [code, title]);
  if (what !== "member" && what !== "run") return choices.map((word) => [word, ""]);
  const { cwd, env } = session.terminal;
  const file = await readSpecFile(session.file, { cwd, env }).catch(() => undefined);
  if (what === "run") {
    const runs = file === undefined ? [] : await openLedger(file.spec.stateDir).runs();
    return [...runs].reverse().map((run) => [run, ""] as const);
  }
  return file?.spec.members.map(({ name, address }) => [name, address] as const) ?? [];
}
