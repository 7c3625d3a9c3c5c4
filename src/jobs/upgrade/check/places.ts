/** The settings and the files of a member, wherever it runs. Nothing is changed. */
import type { Host, Reachable } from "../../../adapters/host/host.ts";
import { byHand, quorate, repeating } from "../../../base/errors/advice.ts";
import type { QuorateError } from "../../../base/errors/errors.ts";
import type { HostSpec, MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import { containerService, memberOf } from "../../../cluster-file/workload-spec.ts";
import type { WorkloadMember } from "../../../cluster-file/workload.ts";
import { variableOf } from "../../../cluster-file/flags/lines.ts";
import type { DataPlace } from "../../../data/salvage/folders.ts";
import { MemberFiles } from "../../../data/salvage/member-files.ts";
import type { Flags } from "../../../engine/observe/flags.ts";
import { startOf } from "../../../engine/observe/member-start.ts";
import { questionAbout, questionFor } from "../../../engine/observe/question.ts";
import type { Lack, MemberSettings, Setting } from "../../../engine/upgrade/check.ts";
import { originAt, platformKeeps } from "../../../platforms/of-cluster.ts";
import type { Origin } from "../../../platforms/site.ts";
import type { FoundMember } from "../../connect/discovery/find-member.ts";
import { subjectOfFound } from "../../doctor/hosts/found-subject.ts";
import { settingsOf } from "../../../engine/observe/settings/values.ts";
import { tlsOnHost } from "./read-tls.ts";
import type { MemberPlace } from "./subject.ts";

export const lackOf = ({ message, instructions }: QuorateError): Lack => ({
  why: message,
  remedies: instructions.remedies,
});

const asRoot = [repeating`run the same command as root`];

function dataAt(host: Host, place: DataPlace, { data }: Reachable): Pick<MemberPlace, "id" | "data"> {
  if (data.kind === "member")
    return { id: data.memberId, data: { files: new MemberFiles(host, place), identity: data } };
  if (data.kind === "denied") return { data: { why: `this user may not read ${data.path}`, remedies: asRoot } };
  return { data: { why: `${place.paths.data} has no data of a member`, remedies: [byHand`see ${quorate("doctor")}`] } };
}

/** Without passwords. */
function settingsIn(flags: Flags, isComplete: boolean, fileOf?: (name: string) => string | undefined): MemberSettings {
  const entries = Object.entries(settingsOf(flags)).map(([name, value]): [string, Setting] => [
    name,
    { source: "command line", ...flags[name], value, file: fileOf?.(name) },
  ]);
  return { flags: Object.fromEntries(entries), isComplete };
}

export async function placeInFile(spec: Spec, member: MemberSpec, host: Host): Promise<MemberPlace> {
  const { name } = member;
  const observed = await host.observe(questionFor(spec, member, []));
  if (observed.reach === "unreachable") return { name, data: lackOf(observed.error) };
  const start = startOf(member, observed);
  const settings = platformKeeps(spec, "settings")
    ? start && settingsIn(start.flags, start.hasAllFlags)
    : settingsOfFile(spec, member);
  const tls = start && tlsOnHost(host, start.flags, { withKeys: false });
  return { name, settings, tls, ...dataAt(host, member, observed) };
}

/** quorate writes each version's unit from these. */
function settingsOfFile({ etcd }: Spec, { paths }: MemberSpec): MemberSettings {
  const written = { ...etcd.settings, "data-dir": paths.data };
  const entries = Object.entries(written).map(([name, value]): [string, Setting] => [
    name,
    { value, source: "cluster file" },
  ]);
  return { flags: Object.fromEntries(entries), isComplete: true };
}

export function placeOnMachine(found: FoundMember, host: Host, { kind }: Pick<HostSpec, "kind">): MemberPlace {
  const { member, observed } = found;
  const { name, place } = subjectOfFound(found, []);
  // The new version starts with what the files say.
  const flags = member.written ?? member.flags;
  // Only root and its owner see the variables of a process.
  const areVariablesSeen = member.written !== undefined || (member.process?.executable ?? "") !== "";
  const isComplete = areVariablesSeen && member.lacksFlags !== true && member.configurationFault === undefined;
  const settings = settingsIn(flags, isComplete, fileWith(found, flags));
  const hasKnownWal = flags["wal-dir"]?.value.startsWith("/") ?? true;
  return {
    name,
    settings: Object.keys(flags).length === 0 ? undefined : { ...settings, hasNewerFile: member.process?.hasNewerFile },
    origin: originOnMachine(found),
    tls: tlsOnHost(host, flags, { withKeys: true, workingDirectory: member.workingDirectory }),
    ...(place === undefined || !hasKnownWal
      ? { data: withoutPaths(observed) }
      : dataAt(host, { ...place, host: { kind } }, observed)),
  };
}

function withoutPaths({ root }: Reachable): Lack {
  if (!root) return { why: "this user cannot see where its files are", remedies: asRoot };
  const remedies = [byHand`give data-dir and wal-dir as absolute paths in its settings`];
  return { why: "its settings do not show where its files are on the host", remedies };
}

/** The last file that sets a variable wins. The platform says where a command line is. */
const fileWith =
  ({ member, observed }: FoundMember, flags: Flags) =>
  (name: string): string | undefined => {
    const source = flags[name]?.source;
    if (source === "command line") return undefined;
    const sign = source === "environment" ? `${variableOf(name)}=` : `${name}:`;
    const setsIt = (line: string): boolean => line.includes(sign) && !/^\s*#/.test(line);
    return member.sources.findLast((path) => observed.texts[path]?.split("\n").some(setsIt));
  };

function originOnMachine({ member: { supervisor } }: FoundMember): Origin | undefined {
  if (supervisor.kind === "unit") return { wrappers: ["systemd"], unit: supervisor.name };
  return supervisor.kind === "static-pod" ? { wrappers: ["kubelet"] } : undefined;
}

/** @param open starts a helper on the member's volume */
export async function placeInContainer(member: WorkloadMember, open: () => Host): Promise<MemberPlace> {
  const { name, storage, hasAllSettings, settingSources = {}, readFile } = member;
  const flags = Object.entries(member.settings).map(([flag, value]): [string, Setting] => [
    flag,
    { value, source: hasAllSettings ? "command line" : "environment", ...settingSources[flag] },
  ]);
  const settings = { flags: Object.fromEntries(flags), isComplete: hasAllSettings };
  const tls = readFile && { settings: member.settings, withKeys: true, readFile };
  const isBehindScript = !hasAllSettings || member.ownersStart !== undefined;
  const known = { name, settings, tls, isBehindScript, origin: originAt(member.place) };
  if (storage === undefined) {
    const remedies = [byHand`copy its data directory to this machine, and name that with --data-dir`];
    return { ...known, data: { why: "they are on no volume that a helper can share", remedies } };
  }
  const host = open();
  const onVolume = memberOf(member, storage);
  const observed = await host.observe(questionAbout(onVolume, containerService));
  if (observed.reach === "unreachable") return { ...known, data: lackOf(observed.error) };
  return { ...known, ...dataAt(host, onVolume, observed) };
}
