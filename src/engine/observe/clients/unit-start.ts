/** What the unit of a client would start now, by the same reading of units and scripts as for members. Pure. */
import { posix } from "node:path";
import type { ClientUnit, HostText } from "../../../adapters/host/host.ts";
import {
  onSystemd,
  serviceSection,
  specifiersOf,
  startedBy,
  type ServiceSection,
} from "../../../adapters/host/places/systemd/unit-file.ts";
import { programOf, type ListedClient, type ListedKind } from "../../../cluster-file/clients/listed-client.ts";
import type { Command } from "../flags.ts";
import { isKnown } from "../shell/state.ts";
import { traceStart } from "../shell/trace.ts";
import { withoutSpecifiers } from "../unit-command.ts";
import { flagNamesOf, valuesOfFlag } from "./etcd-flags.ts";
import type { Scripts } from "../start-script.ts";
import { asClientSees } from "./in-container.ts";

/** Every text that decides what a unit starts. */
export interface UnitTexts {
  readonly files: readonly HostText[];
  readonly environmentFiles: readonly HostText[];
  readonly scripts: readonly HostText[];
  readonly systemd?: number | undefined;
}

export const textsOfUnit = (
  { files, environmentTexts, systemd }: ClientUnit,
  scripts: readonly HostText[],
): UnitTexts => ({
  files,
  environmentFiles: environmentTexts,
  scripts,
  systemd,
});

const hooks = ["ExecStartPre", "ExecStartPost", "ExecStop", "ExecStopPost"];

function sectionOf({ unit = "" }: ListedClient, { files, environmentFiles, systemd }: UnitTexts): ServiceSection {
  const texts = files.map(({ text }) => text);
  const section = onSystemd(serviceSection(texts, specifiersOf(unit)), systemd);
  // systemd has expanded the patterns and specifiers in these paths.
  return { ...section, EnvironmentFile: environmentFiles.map(({ path }) => path) };
}

function commandsOf(client: ListedClient, texts: UnitTexts, directives: readonly string[]): Command[] {
  const section = sectionOf(client, texts);
  const textOf = (wanted: string): string | undefined =>
    texts.environmentFiles.find(({ path }) => path === wanted)?.text;
  const lines = directives.flatMap((directive) => section[directive] ?? []);
  return lines.map((line) => withoutSpecifiers(startedBy({ ...section, ExecStart: [line] }, textOf)));
}

/** The commands that a restart of the unit runs. They lead to the scripts that are to be read. */
export const commandsOfRestart = (client: ListedClient, texts: UnitTexts): Command[] =>
  commandsOf(client, texts, ["ExecStart", ...hooks]);

const scriptsIn = ({ scripts }: UnitTexts): Scripts => new Map(scripts.map(({ path, text }) => [path, text]));

/** The command that runs the client. What only a run can show is `unknown` in it. */
export function nextStartOf(client: ListedClient, texts: UnitTexts): Command {
  const start = commandsOf(client, texts, ["ExecStart"]).at(-1) ?? { arguments: [], environment: {} };
  return asClientSees(clientBehindScripts(client.kind, start, scriptsIn(texts)));
}

/** The command that runs a client of this kind, which is the start itself unless that is a shell or a script. */
export function clientBehindScripts(kind: ListedKind, start: Command, scripts: Scripts): Command {
  const { commands } = traceStart(start, { scripts });
  const { endpoints } = flagNamesOf(kind);
  return (
    commands.findLast(({ arguments: [program = ""] }) => posix.basename(program) === programOf({ kind })) ??
    commands.findLast(({ arguments: words }) => valuesOfFlag(words, endpoints).length > 0) ??
    commands.at(-1) ??
    start
  );
}

const interruptions: ReadonlySet<string> = new Set(["restart", "try-restart", "reload-or-restart", "stop", "kill"]);

/** The units that the unit's own commands stop or restart, as `ExecStartPost=systemctl restart docker` does. */
export function unitsInterruptedBy(client: ListedClient, texts: UnitTexts): string[] {
  const scripts = scriptsIn(texts);
  const commands = commandsOfRestart(client, texts).flatMap((command) => traceStart(command, { scripts }).commands);
  const names = commands.flatMap(({ arguments: [program = "", ...rest] }) => {
    const [first = "", ...others] = rest.filter((word) => !word.startsWith("-"));
    if (posix.basename(program) === "systemctl") return interruptions.has(first) ? others : [];
    return posix.basename(program) === "service" && interruptions.has(others[0] ?? "") ? [first] : [];
  });
  const units = names.filter(isKnown).map((name) => (name.includes(".") ? name : `${name}.service`));
  return [...new Set(units)].sort();
}
