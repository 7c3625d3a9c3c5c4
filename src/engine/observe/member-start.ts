/** With which settings and version a member starts, whatever defines it. Pure. */
import type { EtcdStart, Reachable } from "../../adapters/host/host.ts";
import { tidy, type MemberSpec } from "../../cluster-file/spec.ts";
import { byText } from "./by-text.ts";
import { imageVersionIn, staticPodOf, withHostPaths } from "./static-pod.ts";
import { commandOfRunScript, commandOfUnit, configIn, withoutSpecifiers } from "./unit-command.ts";
import type { Command, Flags } from "./flags.ts";
import { describeMember } from "./settings/describe.ts";
import { flagsWhere, settingsOfCommand } from "./settings/of-command.ts";
import { flagsFrom } from "./settings/values.ts";
import { mountWith } from "./settings/mounts.ts";

export interface MemberStart {
  /** With the host's paths, and without those whose values only systemd, kubelet or a shell knows. */
  readonly flags: Flags;
  /** False when a file that was not read, or a script, may set others, or when a value is not known. */
  readonly hasAllFlags: boolean;
  /** undefined unless quorate installed etcd, or an image's tag or the member's place says it. */
  readonly version: string | undefined;
  /** The data directory or that of the log, if a manifest has it on no volume of the host. */
  readonly dataInContainer?: string | undefined;
}

type Defined = { readonly paths: Pick<MemberSpec["paths"], "unit"> };
type Observed = Pick<Reachable, "texts" | "definition" | "foreignStart">;

/** Whether something on the host says how the member starts. */
export const isDefined = ({ paths }: Defined, { definition, texts }: Observed): boolean =>
  definition !== undefined || texts[paths.unit] !== undefined;

/** The member's next start. @returns undefined when its host was not reached, or nothing there defines it */
export function startOf({ paths }: Defined, host: Observed | undefined): MemberStart | undefined {
  if (host?.definition !== undefined) {
    const { settings, version } = host.definition;
    return { flags: flagsFrom(settings, "command line"), hasAllFlags: true, version };
  }
  // Unlike the unit's text, this has its drop-ins, its environment files and etcd's configuration file.
  const next = host?.foreignStart?.next;
  if (next !== undefined) return startBy({ ...next, ...withoutSpecifiers(next) });
  const text = host?.texts[paths.unit];
  return text === undefined ? undefined : startIn(text);
}

/** @returns undefined when the member's next start does not set the flag, or that is not known */
export const settingOf = (member: Defined, host: Observed | undefined, flag: string): string | undefined =>
  startOf(member, host)?.flags[flag]?.value;

/** The directories of its data and its log, as the cluster file spells them; each undefined where none is known. */
export function foldersOf(member: Defined, host: Observed | undefined): (string | undefined)[] {
  const paths = ["data-dir", "wal-dir"].map((flag) => settingOf(member, host, flag) ?? "");
  return paths.map((path) => (path === "" ? undefined : tidy(path)));
}

/** @param text of a systemd unit, of quorate's run script, or of a static pod's manifest */
export const startIn: (text: string) => MemberStart = byText((text) => {
  if (text.startsWith("#!")) return startBy(commandOfRunScript(text));
  if (!/^\s*\[Service\]\s*$/m.test(text)) return startOfPod(text);
  const start = startBy(commandOfUnit(text));
  return { ...start, hasAllFlags: start.hasAllFlags && configIn(text) !== undefined };
});

/** @returns undefined when etcd has a configuration file that could not be read */
export function flagsOfStart(start: Command & Partial<EtcdStart>): Flags | undefined {
  const { flags, hasAllFlags } = settingsOfCommand(start, undefined, () => start.configuration);
  return hasAllFlags ? flags : undefined;
}

function startBy(definition: Command & Partial<EtcdStart>): MemberStart {
  const described = describeMember({ definition, isRunning: false, fileAt: () => definition.configuration });
  const { flags, hasAllFlags, version } = described;
  return { flags: flagsWhere(flags, (name) => name !== "config-file"), hasAllFlags, version };
}

function startOfPod(text: string): MemberStart {
  const pod = staticPodOf(text);
  const version = imageVersionIn(text);
  if (pod === undefined) return { flags: {}, hasAllFlags: false, version };
  const { flags, hasAllFlags } = startBy(pod);
  const folders = ["data-dir", "wal-dir"].flatMap((name) => flags[name]?.value ?? []);
  const dataInContainer = folders.find((path) => mountWith(path, pod.mounts) === undefined);
  return { flags: withHostPaths(flags, pod), hasAllFlags, version, dataInContainer };
}
