/** The shell scripts that a unit runs before etcd, or in its place. Pure. */
import { startedBy, type serviceSection } from "../../../adapters/host/places/systemd/unit-file.ts";
import type { Command } from "../../../engine/observe/flags.ts";
import { isShell, looksLikeScript, withoutLaunchers } from "../../../engine/observe/shell/programs.ts";
import { scriptsAmong } from "../../../engine/observe/start-script.ts";
import type { UnitScripts } from "./discovered-member.ts";
import { specifierFiles } from "./stopped-unit.ts";

type Texts = Readonly<Record<string, string>>;

/** @param texts the host's files that were read so far @returns undefined for a unit without a script */
export function scriptsOfUnit(section: ReturnType<typeof serviceSection>, texts: Texts): UnitScripts | undefined {
  const hostname = texts[specifierFiles.hostName]?.trim();
  const lines = [...(section["ExecStartPre"] ?? []), ...(section["ExecStart"] ?? []).slice(-1)];
  const commands = lines
    .map((line): Command => {
      const { arguments: words, environment } = startedBy({ ...section, ExecStart: [line] }, (path) => texts[path]);
      return { arguments: words, environment: { ...(hostname && { HOSTNAME: hostname }), ...environment } };
    })
    .filter(runsScript);
  if (commands.length === 0) return undefined;
  const { scripts, words } = scriptsAmong(commands, new Map(Object.entries(texts)));
  return { start: { commands, scripts }, paths: [...words, specifierFiles.hostName] };
}

function runsScript({ arguments: words }: Command): boolean {
  const [program = ""] = withoutLaunchers(words);
  return isShell(program) || looksLikeScript(program);
}
