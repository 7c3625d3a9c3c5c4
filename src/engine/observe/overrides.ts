/** Where drop-ins, or the running process, depart from a unit that quorate has written or is to write. Pure. */
import type { OwnStart, Reachable } from "../../adapters/host/host.ts";
import { serviceSection, type ServiceSection } from "../../adapters/host/places/systemd/unit-file.ts";
import { everyFlag } from "../../cluster-file/flags/lines.ts";
import type { MemberSpec } from "../../cluster-file/spec.ts";
import { byText } from "./by-text.ts";
import { canonicalValue } from "./drift.ts";
import { configIn } from "./unit-command.ts";
import {
  isOfCommand,
  lastingCommand,
  settingsOfCommand,
  settingsOfRunScript,
  settingsOfUnit,
  startsEtcd,
  type UnitSettings,
} from "./unit-settings.ts";

/** One setting that is not as in the unit. It has no secret. */
export interface Difference {
  /** As in `UnitSettings`. */
  readonly name: string;
  /**
   * vital: it decides the member's data, identity or bootstrap, or hides them. quiet: a limit or a proxy, which the
   * owner of a host may set.
   */
  readonly kind: "vital" | "setting" | "quiet";
  /** undefined: not set. */
  readonly wanted: string | undefined;
  readonly found: string | undefined;
}

export interface Override extends Difference {
  /** The drop-in that has the last word on it. */
  readonly path: string;
  /** Nothing but the ExecStart= of that drop-in can have set it. */
  readonly isByCommand: boolean;
}

export interface Overrides {
  /** What the next start gets. */
  readonly next: readonly Override[];
  /** The drop-in whose ExecStart= is in force, also if it has the arguments of the unit. */
  readonly commandFrom: string | undefined;
  /** Of the command of the process. It is compared only if the process reports the settings digest of this unit. */
  readonly running: readonly Difference[];
  /** That process is known to have another command than the next one gets. */
  readonly changesAtRestart: boolean;
}

export interface WantedUnit {
  readonly text: string;
  /** Of etcd, which decides the default values. */
  readonly version: string;
  /** Drop-ins that no longer apply once this unit is written. */
  readonly setAside?: readonly string[] | undefined;
}

/** Stands for a value that may be a secret. */
export const hidden = "[redacted]";

export function overridesOf(member: MemberSpec, host: Reachable, unit: WantedUnit): Overrides {
  const { ownStart, systemd } = host;
  if (ownStart === undefined) return { next: [], commandFrom: undefined, running: [], changesAtRestart: false };
  const dropIns = ownStart.dropIns.filter(({ path }) => unit.setAside?.includes(path) !== true);
  const texts = dropIns.map(({ text }) => text.reveal());
  const textOf = (path: string): string | undefined => ownStart.environmentFiles[path]?.reveal();
  const wanted = settingsInText(unit.text);
  const layers = texts.map((_, index) =>
    settingsOfUnit({ name: member.unit, text: unit.text, dropIns: texts.slice(0, index + 1), textOf, systemd }),
  );
  const sections = texts.map((text) => serviceSection([text]));
  const command = sections.findLastIndex((section) => section["ExecStart"] !== undefined);
  const withOrigin = (difference: Difference): Override => {
    const { name } = difference;
    const last = layers.findLastIndex((layer, index) => layer[name] !== (layers[index - 1] ?? wanted)[name]);
    const isByCommand = last === command && isOfCommand(name) && !setsVariables(sections[last] ?? {});
    return { ...difference, path: dropIns[last]?.path ?? "", isByCommand };
  };
  const isOfUnit = settingsDigestIn(host.service.config) === settingsDigestIn(configIn(unit.text));
  const effective = layers.at(-1) ?? wanted;
  const process = isOfUnit ? commandOfProcess(ownStart.running) : undefined;
  const unlike = (settings: UnitSettings): Difference[] =>
    process === undefined ? [] : differences(lastingCommand(settings), process, unit.version);
  return {
    next: differences(wanted, effective, unit.version).map(withOrigin),
    commandFrom: dropIns[command]?.path,
    running: unlike(wanted),
    changesAtRestart: startsEtcd(effective) && unlike(effective).length > 0,
  };
}

/** @returns what a restart would correct: the process has other arguments than the unit, and no drop-in has */
export function strayArguments({ next, running }: Overrides): readonly Difference[] {
  return next.some(({ name }) => isOfCommand(name)) ? [] : running;
}

/** Names of the settings in which two of quorate's units differ. */
export function changedSettings(before: string, after: string): string[] {
  const [old, present] = [settingsInText(before), settingsInText(after)];
  return Object.keys({ ...old, ...present }).filter((name) => old[name] !== present[name]);
}

const setsVariables = (section: ServiceSection): boolean =>
  ["EnvironmentFile", "UnsetEnvironment"].some((directive) => section[directive] !== undefined);

/** Of quorate's unit or run script. The unit's name matters only for the specifiers in drop-ins. */
export const settingsInText: (text: string) => UnitSettings = byText((text) =>
  text.startsWith("#!")
    ? settingsOfRunScript(text)
    : settingsOfUnit({ name: "", text, dropIns: [], textOf: () => undefined }),
);

/** What follows the digest, such as the trusted CAs, changes no argument. */
const settingsDigestIn = (config: string | undefined): string | undefined => config?.split(".")[0];

function commandOfProcess(running: OwnStart["running"]): UnitSettings | undefined {
  if (running === undefined) return undefined;
  const variables = Object.entries(running.environment).map(([name, value]) => [name, value.reveal()] as const);
  const words = running.arguments.map((word) => word.reveal());
  return lastingCommand(settingsOfCommand({ arguments: words, environment: Object.fromEntries(variables) }));
}

function differences(wanted: UnitSettings, found: UnitSettings, version: string): Difference[] {
  const isComparable = (name: string): boolean => {
    if (name.startsWith("--")) return startsEtcd(found);
    // A further variable matters only if it sets a flag, and the flags are compared.
    if (name.startsWith("$")) return wanted[name] !== undefined && !name.startsWith("$ETCD_INITIAL_");
    return true;
  };
  const valueIn = (settings: UnitSettings, name: string): string | undefined =>
    name.startsWith("--") ? canonicalValue(name.slice(2), settings[name], version) : settings[name];
  return Object.keys({ ...wanted, ...found })
    .filter((name) => isComparable(name) && valueIn(wanted, name) !== valueIn(found, name))
    .map((name) => ({
      name,
      kind: name === "program" && !startsEtcd(found) ? "vital" : kindOf(name),
      wanted: shownValue(name, wanted[name]),
      found: shownValue(name, found[name]),
    }));
}

/**
 * The data, the identity and the bootstrap. A configuration file replaces all flags, the user owns the data, and
 * quorate knows a process by QUORATE_CONFIG.
 */
const vitalSettings: readonly RegExp[] = [
  /^(--data-dir|--wal-dir|--config-file|User=)$/,
  /^(--name|--initial-advertise-peer-urls|\$QUORATE_CONFIG)$/,
  /^(--initial-cluster.*|--force-new-cluster|--discovery.*|--proxy|ExecStartPost=)$/,
];
const quietSetting = /^(LimitNOFILE=|MemoryMax=|\$(https?|no|all)_proxy)$/i;

function kindOf(name: string): Difference["kind"] {
  if (vitalSettings.some((pattern) => pattern.test(name))) return "vital";
  return quietSetting.test(name) ? "quiet" : "setting";
}

/** Any variable may be a secret, and so may a flag that quorate does not know. */
export function shownValue(name: string, value: string | undefined): string | undefined {
  if (value === undefined) return undefined;
  const isUnknownFlag = name.startsWith("--") && !everyFlag.includes(name.slice(2));
  if (name.startsWith("$") || isUnknownFlag || /^--discovery(-password|-token)?$/.test(name)) return hidden;
  // A shell may have an assignment where the program is expected.
  if (name === "program" && value.includes("=")) return hidden;
  return value.replace(/:\/\/.*@/s, `://${hidden}@`);
}
