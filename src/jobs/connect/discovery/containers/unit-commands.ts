/** The commands of docker and podman that a unit runs: itself, in `sh -c`, or in a script. Pure. */
import { startedBy, type serviceSection } from "../../../../adapters/host/places/systemd/unit-file.ts";
import type { Command } from "../../../../engine/observe/flags.ts";
import { commandsInScript } from "../../../../engine/observe/start-script.ts";
import { engineCommandIn, type EngineCommand } from "./run-command.ts";

type Texts = Readonly<Record<string, string>>;

export interface UnitCommand extends EngineCommand {
  /** That of the engine's program. */
  readonly environment: Texts;
  /** The path of the script that has it. */
  readonly script: string | undefined;
}

/** @param key such as ExecStart @param texts the host's files by path, with the unit's scripts */
export function engineCommandsOf(section: ReturnType<typeof serviceSection>, key: string, texts: Texts): UnitCommand[] {
  return (section[key] ?? []).flatMap((line) => {
    const started = startedBy({ ...section, ExecStart: [line] }, (path) => texts[path]);
    const { commands, script } = commandsOf(started, texts);
    return commands.flatMap(({ arguments: words, environment }) => {
      const command = engineCommandIn(words.slice(words.findIndex((word) => !isPrefix(word))));
      const isRemote = /^(?:tcp|ssh):/.test(environment["DOCKER_HOST"] ?? environment["CONTAINER_HOST"] ?? "");
      return command === undefined || isRemote ? [] : { ...command, environment, script };
    });
  });
}

const isPrefix = (word: string): boolean => /^(?:(?:.*\/)?env|\w+=.*)$/.test(word);

function commandsOf(started: Command, texts: Texts): { commands: readonly Command[]; script?: string } {
  const { arguments: words, environment } = started;
  const isShell = /(^|\/)(ba|da)?sh$/.test(words[0] ?? "");
  const [first = "", ...args] = words.slice(isShell ? 1 : 0);
  if (isShell && /^-[a-z]*c$/.test(first))
    return { commands: commandsInScript(args[0] ?? "", environment, args.slice(2)) };
  // Where docker is podman, it is a script itself.
  const text = /\/(?:docker|podman)$/.test(first) ? undefined : texts[first];
  return text === undefined
    ? { commands: [started] }
    : { commands: commandsInScript(text, environment, args), script: first };
}
