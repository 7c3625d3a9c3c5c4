/** A container of Docker or Podman, which have the same commands. */
import { namesText } from "../../base/errors/advice.ts";
import type { Command, Remedy } from "../../base/errors/remedy.ts";
import { dataPathsInside, doubledMebibytes, restoreInPlace } from "../plain/data.ts";
import { numericUser, ownDataBy } from "../plain/owner.ts";
import type { Platform } from "../platform.ts";
import { flagsInside, isInPod, isWrappedBy, memberToAsk } from "../signs.ts";
import { memberAt, membersAt, type Site, type SiteMember } from "../site.ts";
import { everyOf, inTurn, known, line, membersText, say, type Word } from "../words.ts";
import { raisedCores } from "../plain/cpu-limit.ts";
import { awaited, canCopyAfterStop, copyOut, once, pauseNotice, volumeFirst } from "../plain/volume.ts";

export const docker: Platform = {
  id: "docker",
  name: "Docker or Podman",
  // systemd would start a container again that its unit runs.
  recognizes: ({ members }) =>
    members.some((member) => isWrappedBy(member, "docker", "container") && containerIn(member) !== undefined) &&
    !members.some((member) => isInPod(member) || member.origin?.unit !== undefined),
  translate,
  etcdctl(command, site) {
    const member = memberToAsk(site, command);
    const container = known(member && containerIn(member), "OTHER_CONTAINER");
    const flags = flagsInside(site, member?.settings?.["advertise-client-urls"]);
    return line(engineOf(site), "exec", container, ...command.argv, ...flags);
  },
};

/** Its name, or the ID in its control group. A container that has stopped has "container ID" there. */
const containerIn = ({ origin }: SiteMember): string | undefined =>
  origin?.container ?? /(?:docker[-/]|libpod-|^container )([\da-f]{12})/.exec(origin?.controlGroup ?? "")?.[1];

export const containerOf = (member: SiteMember): Word => known(containerIn(member), "CONTAINER");

export const engineOf = ({ members }: Site): string =>
  members.some(({ origin }) => origin?.engine === "podman" || origin?.controlGroup?.includes("libpod") === true)
    ? "podman"
    : "docker";

/** The options of `run` for a member's volumes. Swarm may delete the container of a task. */
export const volumesOf = (member: SiteMember): Word[] =>
  member.origin?.task?.volumes.flatMap((volume) => ["--volume", known(volume, "VOLUME:PATH")]) ?? [
    "--volumes-from",
    containerOf(member),
  ];

/** etcd's image has no shell, so another container works on its volumes. */
export const onVolumes = (member: SiteMember, site: Site, ...args: readonly Word[]): Command =>
  line(engineOf(site), "run", "--rm", ...volumesOf(member), "busybox", ...args);

function translate(remedy: Remedy, site: Site): readonly Remedy[] | undefined {
  const on = (member: SiteMember, ...args: readonly string[]): Command =>
    line(engineOf(site), ...args, containerOf(member));
  const run = (member: SiteMember, verb: string) => say`for ${member.name}, run ${on(member, verb)}`;
  const anew = (names: readonly string[], change: string): Remedy[] => {
    const [first = { name: "" }] = everyOf(site, names);
    const show = on(first, "inspect");
    const replace =
      names.length === 1
        ? "stop the container, and create a new one"
        : "one at a time, stop the container and run a new one";
    return [
      volumeFirst(names, site, say`check that the data is on a volume, since a new container has no other`),
      say`for ${membersText(names)}, ${replace} with the volumes and all else that ${show} shows, but ${change}; later steps mean the new one`,
    ];
  };
  switch (remedy.kind) {
    case "start":
    case "stop":
      return everyOf(site, remedy.members).map((member) => run(member, remedy.kind));
    case "restart":
      return inTurn(site, remedy.members, (member) => run(member, "restart"));
    case "add-volume": {
      if (!canCopyAfterStop(remedy.members, site)) return undefined;
      const inTurns = membersAt(site, remedy.members).flatMap((member) => {
        const how = { engine: engineOf(site), container: containerOf(member), stop: on(member, "stop"), parent: "" };
        const { steps, mount } = copyOut(member, how);
        const create = say`create a new container with all that ${on(member, "inspect")} shows, but ${mount}`;
        return [...[...steps, create].map(once), ...awaited(member, remedy.members)];
      });
      return [...pauseNotice(remedy.members, site), ...inTurns];
    }
    case "change-settings":
      return anew(remedy.members, remedy.change);
    case "remove-variables":
      return anew([remedy.member], `remove ${namesText(remedy.variables)}`);
    case "set-version":
      return anew([remedy.member], `take an image of etcd ${remedy.version ?? "in the cluster's version"}`);
    case "raise-memory": {
      if (remedy.limitBytes === undefined) return undefined;
      const limit = `${doubledMebibytes(remedy.limitBytes)}m`;
      const update = on(memberAt(site, remedy.member), "update", "--memory", limit, "--memory-swap", limit);
      return [say`double the limit of ${remedy.member} with ${update}`];
    }
    case "raise-cpu": {
      const update = on(memberAt(site, remedy.member), "update", "--cpus", String(raisedCores(remedy)));
      return [say`raise the CPU limit of ${remedy.member} with ${update}, or to the cores that its host has`];
    }
    case "read-log":
      return [say`read its log with ${on(memberAt(site, remedy.member), "logs", "--tail", "200")}`];
    case "set-data-aside":
    case "copy-data": {
      const member = memberAt(site, remedy.member);
      const program = remedy.kind === "copy-data" ? ["cp", "-a"] : ["mv"];
      return dataPathsInside(member, site).map(
        (paths) => say`for ${member.name}, run ${onVolumes(member, site, ...program, ...paths)}`,
      );
    }
    case "own-data": {
      const member = memberAt(site, remedy.member);
      return ownDataBy(remedy, numericUser(member), (...words) => onVolumes(member, site, ...words));
    }
    case "restore":
      return restoreInPlace(remedy.snapshot, site);
    default:
      return undefined;
  }
}
