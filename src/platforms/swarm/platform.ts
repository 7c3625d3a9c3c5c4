/** Services of Docker Swarm. It replaces a container that ends, so a member is stopped and changed through its service. */
import { namesText, quorate } from "../../base/errors/advice.ts";
import type { Command, Remedy } from "../../base/errors/remedy.ts";
import { stoppingConstraint } from "../../cluster-file/swarm-task.ts";
import { docker, volumesOf } from "../docker/platform.ts";
import { raisedCores } from "../plain/cpu-limit.ts";
import { doubledMebibytes, stampOf } from "../plain/data.ts";
import { userIdOf } from "../plain/owner.ts";
import { volumeFirst } from "../plain/volume.ts";
import type { Platform } from "../platform.ts";
import { memberAt, type Site, type SiteMember } from "../site.ts";
import { everyOf, inTurn, joinedWord, known, line, membersText, say, type Word } from "../words.ts";

export const swarm: Platform = {
  id: "swarm",
  name: "Docker Swarm",
  recognizes: ({ members }) => members.some(({ origin }) => origin?.task !== undefined),
  translate,
  etcdctl: (command, site) => docker.etcdctl?.(command, { ...site, members: site.members.map(withLastingContainer) }),
};

/** A member that does not serve now will have another container by the time that it is asked. */
const withLastingContainer = (member: SiteMember): SiteMember =>
  member.servingUrl === undefined
    ? { ...member, origin: { ...member.origin, container: undefined, controlGroup: undefined } }
    : member;

const serviceOf = ({ origin }: SiteMember): Word => known(origin?.task?.service, "SERVICE");

const update = (member: SiteMember, ...flags: readonly Word[]): Command =>
  line("docker", "service", "update", "--detach", ...flags, serviceOf(member));

const isGlobal = ({ origin }: SiteMember): boolean => origin?.task !== undefined && origin.task.slot === undefined;

/** The members that Swarm stops and starts with this one, and the member itself. */
function ofSameService(member: SiteMember, { members }: Site): string[] {
  const service = member.origin?.task?.service;
  const all = members.filter(({ origin }) => service !== undefined && origin?.task?.service === service);
  return all.length === 0 ? [member.name] : all.map(({ name }) => name);
}

function onePerService(names: readonly string[], site: Site): SiteMember[] {
  const members = everyOf(site, names);
  const firstOf = (member: SiteMember): string | undefined => ofSameService(member, site)[0];
  return members.filter((member) => members.find((other) => firstOf(other) === firstOf(member)) === member);
}

/** Neither command waits for the containers to end. */
function stop(member: SiteMember, site: Site): Remedy {
  const names = ofSameService(member, site);
  const command = update(
    member,
    ...(isGlobal(member) ? ["--constraint-add", stoppingConstraint] : ["--replicas", "0"]),
  );
  const others = member.origin?.task?.replicas === 1 ? "" : ", which stops all tasks of the service";
  const tasks = line("docker", "service", "ps", serviceOf(member));
  return say`for ${namesText(names)}, run ${command}${others}, and wait until ${tasks} shows none that runs`;
}

/** It also ends the stop of a repair that was interrupted, and starts a service that Swarm has given up on. */
function start(member: SiteMember, site: Site): Remedy {
  const names = ofSameService(member, site);
  const count = member.origin?.task?.replicas;
  const replicas = isGlobal(member)
    ? []
    : ["--replicas", known((count === 0 ? names.length : count)?.toString(), "REPLICAS")];
  const command = update(member, "--force", ...replicas, "--constraint-rm", stoppingConstraint);
  return say`for ${namesText(names)}, run ${command}`;
}

const isOnVolume = ({ origin, dataDir, settings }: SiteMember): boolean =>
  origin?.task !== undefined && dataDir !== undefined && settings?.["wal-dir"] === undefined;

/** The data is written before anything stops. */
function restoreBackup(site: Site): Remedy[] {
  const members = site.members.map(({ name }) => name);
  const restored = `/var/tmp/restored-${stampOf(site)}`;
  const putInPlace = (member: SiteMember): Remedy[] => {
    const data = joinedWord(known(member.dataDir, "DATA_DIR"), "/member");
    const source = joinedWord(restored, "/", known(member.etcdName, "NAME"), ":/restored:ro");
    const volumes = [...volumesOf(member), "--volume", source];
    const copy = line("docker", "run", "--rm", ...volumes, "busybox", "cp", "-R", "/restored/member", data);
    const directory = member.dataDir ?? "";
    return [
      { kind: "set-data-aside", member: member.name },
      say`give it the restored data with ${copy}`,
      ...(userIdOf(member) === undefined ? [] : [{ kind: "own-data", member: member.name, directory } as const]),
    ];
  };
  return [
    say`run ${quorate("restore", "--to-dir", restored)}, and copy that directory to any other node with a member`,
    { kind: "stop", members },
    ...site.members.flatMap(putInPlace),
    { kind: "start", members },
  ];
}

function translate(remedy: Remedy, site: Site): readonly Remedy[] | undefined {
  const check = say`check that the data is on a named volume, since Swarm replaces a container whose settings change`;
  const inService = (names: readonly string[], change: string): Remedy[] => [
    volumeFirst(names, site, check),
    say`for ${membersText(names)}, with ${line("docker", "service", "update")} and in the stack's file if there is one, ${change}`,
  ];
  switch (remedy.kind) {
    case "start":
      return onePerService(remedy.members, site).map((member) => start(member, site));
    case "stop":
      return onePerService(remedy.members, site).map((member) => stop(member, site));
    case "restart":
      return inTurn(site, remedy.members, (member) => say`for ${member.name}, run ${update(member, "--force")}`);
    case "change-settings":
      return inService(remedy.members, remedy.change);
    case "remove-variables":
      return inService([remedy.member], `remove ${namesText(remedy.variables)}`);
    case "set-version":
      return inService([remedy.member], `name an image of etcd ${remedy.version ?? "in the cluster's version"}`);
    case "raise-memory": {
      if (remedy.limitBytes === undefined) return undefined;
      const raise = update(memberAt(site, remedy.member), "--limit-memory", `${doubledMebibytes(remedy.limitBytes)}m`);
      return [say`double the limit of ${remedy.member} with ${raise}`];
    }
    case "raise-cpu": {
      const raise = update(memberAt(site, remedy.member), "--limit-cpu", String(raisedCores(remedy)));
      return [say`raise the CPU limit of ${remedy.member} with ${raise}, or to the cores that its host has`];
    }
    case "read-log": {
      const logs = line("docker", "service", "logs", "--tail", "200", serviceOf(memberAt(site, remedy.member)));
      return [say`read its log with ${logs}`];
    }
    case "set-data-aside":
    case "copy-data":
    case "own-data":
      return docker.translate(remedy, site);
    case "restore":
      return remedy.snapshot === undefined && site.members.every(isOnVolume)
        ? restoreBackup(site)
        : docker.translate(remedy, site);
    default:
      return undefined;
  }
}
