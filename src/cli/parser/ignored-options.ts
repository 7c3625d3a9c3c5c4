/** The subcommands of some verbs accept each other's options without using them, since released scripts may pass them. */
import { Option, type Command } from "commander";
import { AccessOption } from "../connection/flags.js";

/** No release has ignored these, and an ignored --dry-run would change a cluster. */
const neverIgnored: readonly string[] = ["dry-run", "ca-key"];

/** Add the options of its siblings to each subcommand, hidden from its help. One that names a cluster is never ignored. */
export function acceptOptionsOfSiblings({ commands }: Command): void {
  const all = commands
    .flatMap(({ options }) => options)
    .filter((option) => !(option instanceof AccessOption) && !neverIgnored.includes(option.name()));
  for (const command of commands)
    for (const { long, flags } of all)
      if (!command.options.some((own) => own.long === long)) command.addOption(new Option(flags).hideHelp());
}

/** The values of the command's own options, and the flags of the siblings' options that were given too. */
export function sortOptions(command: Command): { own: Record<string, unknown>; ignored: string[] } {
  const given = command.options.filter((option) => option.hidden && option.attributeName() in command.opts());
  const isOwn = (name: string): boolean => !given.some((option) => option.attributeName() === name);
  return {
    own: Object.fromEntries(Object.entries(command.opts()).filter(([name]) => isOwn(name))),
    ignored: given.map((option) => `--${option.name()}`),
  };
}
