/** Services of Docker Compose. Where only a log is known, their commands are run in the directory of the Compose file. */
import { namesText } from "../../base/errors/advice.ts";
import type { Command, Remedy } from "../../base/errors/remedy.ts";
import { containerOf, docker, engineOf, onVolumes } from "../docker/platform.ts";
import { dataPathsInside, doubledMebibytes, restoreInPlace } from "../plain/data.ts";
import { numericUser, ownerCommands } from "../plain/owner.ts";
import type { Platform } from "../platform.ts";
import { flagsInside, isInPod, isWrappedBy, memberToAsk, peerHostOf } from "../signs.ts";
import { memberAt, membersAt, type Site, type SiteMember } from "../site.ts";
import { everyOf, inTurn, known, line, membersText, say, type Word } from "../words.ts";
import { raisedCores } from "../plain/cpu-limit.ts";
import { awaited, canCopyAfterStop, copyOut, once, pauseNotice, volumeFirst } from "../plain/volume.ts";

export const compose: Platform = {
  id: "compose",
  name: "Docker Compose",
  recognizes: ({ members }) => members.some(isOfCompose) && !members.some(isInPod),
  translate,
  etcdctl(command, site) {
    const member = memberToAsk(site, command);
    if (member?.origin?.isFromRuntime === true) return docker.etcdctl?.(command, site);
    const service = known(member && serviceIn(member, site), "OTHER_SERVICE");
    return composeLine(
      "exec",
      service,
      ...command.argv,
      ...flagsInside(site, member?.settings?.["advertise-client-urls"]),
    );
  },
};

/** Compose numbers the containers of a service. */
const withoutNumber = (container: string): string => container.replace(/[-_]\d+$/, "");

/** Its peers reach it by the name that its log has as a prefix. */
function isHostOfPrefix(member: SiteMember): boolean {
  const prefix = member.origin?.container;
  return prefix !== undefined && [prefix, withoutNumber(prefix)].includes(peerHostOf(member) ?? "");
}

/** Other programs, such as those that run a Procfile, also put "NAME |" before each line. */
function isOfCompose(member: SiteMember): boolean {
  const prefix = member.origin?.container;
  if (member.origin?.isFromRuntime === true) return member.origin.service !== undefined;
  if (!isWrappedBy(member, "compose")) return false;
  return prefix === undefined || withoutNumber(prefix) !== prefix || isHostOfPrefix(member);
}

const serviceIn = (member: SiteMember, { members }: Site): string | undefined =>
  member.origin?.service ??
  (members.some(isHostOfPrefix) ? /^[a-z][\w-]*$/i.exec(peerHostOf(member) ?? "")?.[0] : undefined);

const composeLine = (...args: readonly Word[]): Command => line("docker", "compose", ...args);

/** With these, a command works in any directory. */
function projectFlags({ origin }: SiteMember): Word[] {
  if (origin?.project === undefined) return [];
  const { name, directory, files, envFiles } = origin.project;
  const isBeside = files[0]?.replace(/\/[^/]*$/, "") === directory;
  return [
    "-p",
    known(name, "PROJECT"),
    ...(isBeside ? [] : ["--project-directory", known(directory, "DIRECTORY")]),
    ...files.flatMap((file) => ["-f", known(file, "FILE")]),
    ...envFiles.flatMap((file) => ["--env-file", known(file, "ENV_FILE")]),
  ];
}

/** etcd's image has no shell, and the prefix in the log is not the whole name of the container. */
export function onVolumesOfService(member: SiteMember, site: Site, ...args: readonly Word[]): Remedy {
  if (member.origin?.isFromRuntime === true) return say`for ${member.name}, run ${onVolumes(member, site, ...args)}`;
  const run = line("docker", "run", "--rm", "--volumes-from", { blank: "CONTAINER" }, "busybox", ...args);
  const list = composeLine("ps", "--all", known(serviceIn(member, site), "SERVICE"));
  return say`run ${run}, with the container that ${list} shows for ${member.name}`;
}

function translate(remedy: Remedy, site: Site): readonly Remedy[] | undefined {
  const on = (member: SiteMember, ...args: readonly string[]): Command =>
    line(engineOf(site), "compose", ...projectFlags(member), ...args, known(serviceIn(member, site), "SERVICE"));
  // `start` and `restart` would not read the file again.
  const upAnew = (member: SiteMember): Command => on(member, "up", "--detach", "--no-deps");
  // An edit that somebody has left in the file must not replace a container that has the data.
  const up = (member: SiteMember): Command =>
    member.unsafeData === undefined ? upAnew(member) : on(member, "up", "--detach", "--no-deps", "--no-recreate");
  const check = say`check that the data is on a volume, since Compose replaces a container whose settings change`;
  const inFile = (names: readonly string[], change: string): Remedy[] => [
    volumeFirst(names, site, check),
    say`in the Compose file, for ${membersText(names)}, ${change}`,
    ...membersAt(site, names)
      .filter(({ unsafeData }) => unsafeData !== undefined)
      .flatMap((member) => [say`apply that to ${member.name} with ${upAnew(member)}`, ...awaited(member, names)]),
  ];
  switch (remedy.kind) {
    case "start":
      return everyOf(site, remedy.members).map((member) => say`for ${member.name}, run ${up(member)}`);
    case "stop":
      return everyOf(site, remedy.members).map((member) => say`for ${member.name}, run ${on(member, "stop")}`);
    case "restart":
      return inTurn(site, remedy.members, (one) => say`for ${one.name}, run ${on(one, "stop")} and ${up(one)}`);
    case "add-volume": {
      if (!canCopyAfterStop(remedy.members, site)) return undefined;
      const inTurns = membersAt(site, remedy.members).flatMap((member) => {
        const directory = member.origin?.project?.directory;
        const parent = directory === undefined ? "./" : `${directory}/`;
        const how = { engine: engineOf(site), container: containerOf(member), stop: on(member, "stop"), parent };
        const { steps, mount } = copyOut(member, how);
        const create = say`in the Compose file, ${mount}, and run ${upAnew(member)}`;
        return [...[...steps, create].map(once), ...awaited(member, remedy.members)];
      });
      return [...pauseNotice(remedy.members, site), ...inTurns];
    }
    case "change-settings":
      return inFile(remedy.members, remedy.change);
    case "remove-variables":
      return inFile([remedy.member], `remove ${namesText(remedy.variables)}`);
    case "set-version":
      return inFile([remedy.member], `name an image of etcd ${remedy.version ?? "in the cluster's version"}`);
    case "raise-memory":
      if (remedy.limitBytes === undefined) return undefined;
      return inFile([remedy.member], `raise the limit of memory to ${doubledMebibytes(remedy.limitBytes)}m`);
    case "raise-cpu":
      return [
        ...inFile([remedy.member], `raise the limit of CPUs to ${raisedCores(remedy)}`),
        { kind: "restart", members: [remedy.member] },
      ];
    case "read-log":
      return [say`read its log with ${on(memberAt(site, remedy.member), "logs", "--tail", "200")}`];
    case "set-data-aside":
    case "copy-data": {
      const member = memberAt(site, remedy.member);
      const program = remedy.kind === "copy-data" ? ["cp", "-a"] : ["mv"];
      return dataPathsInside(member, site).map((paths) => onVolumesOfService(member, site, ...program, ...paths));
    }
    case "own-data": {
      const member = memberAt(site, remedy.member);
      if (member.origin?.isFromRuntime === true) return docker.translate(remedy, site);
      return ownerCommands(remedy, numericUser(member)).map((words) => onVolumesOfService(member, site, ...words));
    }
    case "restore":
      return restoreInPlace(remedy.snapshot, site);
    default:
      return undefined;
  }
}
