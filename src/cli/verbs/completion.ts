/** `quorate completion SHELL`: print a completion script, which asks quorate for the candidates. */
import { exit, openSession, type Session } from "../session.js";
import { examples, type Verb } from "../verb.js";
import type { Command, Option } from "commander";
import { readSpecFile } from "../../cluster-file/load.js";
import { catalogue } from "../../base/errors/catalogue.js";
import { programOf, verbNamed } from "../program.js";
import { openLedger } from "../../adapters/records/folder-ledger.js";
import { verbs } from "../verbs.js";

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
  const program = programOf(session.terminal, [], () => undefined);
  const all = typed.slice(0, -1);
  const takesValue = (flag: string | undefined, command: Command): Option | undefined =>
    command.options.find(({ short, long, required }) => required && (flag === short || flag === long));
  const verbAt = all.findIndex((word, index) => !word.startsWith("-") && !takesValue(all[index - 1], program));
  const verb = verbNamed(all[verbAt] ?? "");
  const command = program.commands.find((one) => one.name() === verb?.name);
  if (verb !== undefined && command !== undefined) (await verb.load()).verb.declare(command);
  const valued = takesValue(all.at(-1), program) ?? (command && takesValue(all.at(-1), command));
  const isArgument = (word: string, index: number): boolean => {
    const before = all[verbAt + index];
    return !word.startsWith("-") && !takesValue(before, program) && !(command && takesValue(before, command));
  };
  const found =
    valued !== undefined
      ? await wordsFor(session, /<(\w+)>/.exec(valued.flags)?.[1], valued.argChoices)
      : command === undefined
        ? [...verbs.map(({ name, summary }) => [name, summary] as const), ["help", "show help"] as const]
        : await wordsFor(session, ...argumentOf(command, all.slice(verbAt + 1).filter(isArgument)));
  const flags = [...(command?.options ?? []), ...program.options].map(
    ({ long, short, description }) => [long ?? short ?? "", description] as const,
  );
  const rest = valued === undefined && all[0] !== "help" ? flags : [];
  return [...found, ...rest].filter(([word]) => word.startsWith(typed.at(-1) ?? ""));
}

/** Name and choices of the next argument. @param before the arguments typed so far */
function argumentOf(
  { registeredArguments: all }: Command,
  before: readonly string[],
): [string | undefined, string[] | undefined] {
  const last = all.at(-1);
  const next = all[before.length] ?? (last?.variadic === true ? last : undefined);
  const isMember = next?.name() === "names" && before[0] === "renew";
  return [isMember ? "member" : next?.name(), next?.argChoices];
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
