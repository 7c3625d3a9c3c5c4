/** Data, units and owners that differ from the cluster file: a member started as the file says would not find its data. */
import { join } from "node:path";
import type { DataFact, Reachable } from "../../../adapters/host/host.ts";
import {
  adviceWord,
  byHand,
  command,
  joined,
  quorate,
  repeating,
  withFile,
  withoutFile,
} from "../../../base/errors/advice.ts";
import { generally } from "../../../base/errors/instructions.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { isWithin, snapOf, walOf } from "../../observe/data-layout.ts";
import { readMarker } from "../../observe/member-marker.ts";
import { hasFilesIn } from "../../observe/move-facts.ts";
import { factsAbout, type MemberFacts } from "../../observe/facts.ts";
import { isInPlace } from "../../observe/in-place.ts";
import { notMovedYet } from "../../observe/not-moved-yet.ts";
import { reachableHost } from "../../observe/observation.ts";
import { dataFolders, trustPaths, trustRoot } from "../../observe/question.ts";
import { everyone, type MemberSpec } from "../../../cluster-file/spec.ts";
import type { HazardCheck, HazardContext } from "../hazards.ts";
import { refuse, type Problem } from "../plan.ts";
import { beginsAnew, relocationOf } from "../rules/move-data.ts";
import { isBehind } from "../rules/roll.ts";
import { supervisorOf } from "../../../adapters/host/places/supervisors.ts";
import { foldersOf } from "../../observe/member-start.ts";

export const placeHazards: HazardCheck = (context) =>
  context.spec.members.flatMap((member) => elsewhere(context, member, factsAbout(context.facts, member)));

/** A unit that has another name than in the file: the new unit would start a second etcd on the same data. */
export const unitHazards: HazardCheck = ({ spec, observation }) =>
  spec.members.flatMap(({ name, paths, recordedUnit = "" }): Problem[] => {
    if (reachableHost(observation, name)?.texts[recordedUnit] === undefined) return [];
    const message = `the unit of ${name} is to be ${paths.unit}, and is ${recordedUnit}`;
    const advice = adviceFor(
      spec,
      byHand`put \`service.unit\` or \`paths.unit\` back as it was; or run ${quorate("stop")} with the previous cluster file, disable and remove the old unit on each host, and run ${quorate("up")} with the new file`,
    );
    return [{ code: "E_UNIT_ELSEWHERE", member: name, message, severity: "refuse", ...advice }];
  });

/** Members whose paths are in use by somebody else: nothing there is stopped, restarted or removed. */
export const occupiedHazards: HazardCheck = ({ spec, facts, goal, request }) =>
  everyone(spec)
    .filter(({ name }) => facts.members[name]?.occupied === true)
    .map(({ name, paths }) => {
      const isGivenUp = request.remove.includes(name);
      const message = `${paths.unit} or ${paths.data} on the host of ${name} belongs to another cluster, or to an etcd that quorate did not install`;
      const givingUp =
        goal === "absent" ? `; if nothing of ${spec.name} is there, add --remove ${adviceWord(name)}` : "";
      return {
        ...{ code: "E_FOREIGN_ETCD", member: name, message, ...(isGivenUp && { limits: true as const }) },
        severity: ["restarted", "drilled", "member-stopped"].includes(goal)
          ? "refuse"
          : isGivenUp
            ? "warn"
            : "degraded",
        next: `nothing is changed there; check the host, the unit and the paths in the cluster file${givingUp}`,
      };
    });

/** Data or keys that only another user can read: the next start of the member would fail. */
export const ownerHazards: HazardCheck = ({ spec, request, observation, facts }) => {
  const { user, group } = spec.service;
  const found = spec.members.flatMap((member) => {
    const { dataOwners = [], stats = {} } = reachableHost(observation, member.name) ?? {};
    const now = factsAbout(facts, member);
    const keys = trustPaths(spec, member).keys.flatMap((path) => stats[path]?.owner ?? []);
    const others = new Set([...(now.data === "ours" ? dataOwners : []), ...keys].filter((owner) => owner !== user));
    const folders = [...dataFolders(member), trustRoot(spec, member)].filter((path) => stats[path] !== undefined);
    const isUp = now.process === "up";
    const starts = !isUp || isBehind(request, facts, member);
    // The plan changes the owner between the member's stop and its start.
    if (starts && relocationOf(request, facts, member) !== undefined) return [];
    const byUp = starts && now.otherOwner !== undefined;
    return [...others].map((owner) => ({ owner: `${owner} on ${member.name}`, folders, isUp, starts, byUp }));
  });
  // A plain process runs as the user who logs in, whatever the file says.
  if (found[0] === undefined || !supervisorOf(spec).switchesUser) return [];
  const message = `\`service.user\` is ${user}, but data or keys of members belong to another user`;
  const give = command("chown", "-RH", `${user}:${group}`, ...found[0].folders);
  const onHosts = found.some(({ isUp }) => isUp)
    ? byHand`or run ${quorate("stop")}, then ${give} as root on each of these hosts, and ${quorate("up")}`
    : byHand`or run ${give} as root on each of these hosts, and ${quorate("up")}`;
  const changeOwner =
    request.goal !== "running" && found.every(({ byUp }) => byUp)
      ? byHand`or run ${quorate("up")} first, which changes the owner on one member at a time`
      : onHosts;
  const advice = adviceFor(spec, byHand`put \`service.user\` back if it was changed`, joined("; ", changeOwner));
  const severity = found.some(({ starts }) => starts) ? "refuse" : "warn";
  const owners = { expected: user, found: found.map(({ owner }) => owner).join(", ") };
  return [{ code: "E_DATA_OWNER", member: undefined, message, severity, ...owners, ...advice }];
};

/** A restore gives its new data to `service.user`, but leaves the keys that a member has to their owner. */
export const keyOwnerHazards: HazardCheck = ({ spec, observation, facts, request: { restoration } }) =>
  spec.members.flatMap((member): Problem[] => {
    // Once clients have returned, the rest of the restore leaves a new user to `up`.
    if (restoration?.isChecked === true && !restoration.fence) return [];
    const { user } = spec.service;
    const before = factsAbout(facts, member).otherOwner?.owner ?? user;
    const stats = reachableHost(observation, member.name)?.stats;
    if (before === user || !trustPaths(spec, member).keys.some((path) => stats?.[path]?.owner === before)) return [];
    const message = `\`service.user\` is ${user}, but the keys of ${member.name} still belong to ${before}`;
    const remedy = byHand`set \`service.user\` back to ${before} for the restore; afterwards, change it again and run ${quorate("up")}`;
    return [refuse("E_DATA_OWNER", member.name, message, adviceFor(spec, remedy))];
  });

/** Folders above those of a member that its user may not enter. In quorate's unit, root has no capabilities. */
export const closedHazards: HazardCheck = ({ spec, request, observation, facts }) =>
  spec.members.flatMap((member): Problem[] => {
    const { closed = [], disks = {} } = reachableHost(observation, member.name) ?? {};
    const own = [...dataFolders(member), member.paths.binaries, trustRoot(spec, member)];
    const paths = own.flatMap((path) => [path, disks[path]?.real ?? path]);
    const folders = closed.filter((folder) => paths.some((path) => path.startsWith(`${folder}/`)));
    if (folders.length === 0 || !supervisorOf(spec).switchesUser) return [];
    const starts = factsAbout(facts, member).process !== "up" || isBehind(request, facts, member);
    const message = `etcd on ${member.name} is to run as ${spec.service.user} without capabilities, and may not enter ${folders.join(", ")}`;
    const remedy = repeating`run \`chmod a+x ${folders.map(adviceWord).join(" ")}\` as root on its host, and the same command again`;
    return [
      {
        code: "E_PERMISSION",
        member: member.name,
        message,
        severity: starts ? "refuse" : "warn",
        ...generally(remedy),
      },
    ];
  });

/** Compares the folders of the cluster file with those that the process has open, or else with those in the unit. */
export function elsewhere(context: HazardContext, member: MemberSpec, now: MemberFacts): Problem[] {
  const { observation, moveAside, request } = context;
  const { name, paths } = member;
  const host = reachableHost(observation, name);
  // The paths of a manifest are those of its container, and have their own check.
  if (isInPlace(host)) return [];
  if (beginsAnew({ ...request, moveAside }, member, now)) return [];
  if (now.move !== undefined)
    return request.goal === "running" ? [] : [{ ...notMovedYet(context.spec, member, now.move), severity: "refuse" }];
  const outdated = outdatedTarget(member, host);
  if (outdated !== undefined) {
    const message = `${outdated} on ${name} has old data that an earlier move has left, and ${name} must not start on it`;
    const next =
      "put `paths.data` and `paths.wal` back as they were, and mount their disks; if you want to move the data into the directory with the old data, empty that directory first";
    return [refuse("E_DATA_ELSEWHERE", name, message, next)];
  }
  // What lies where the file says may be a copy of the data that the process uses.
  const open = host?.data.kind === "denied" ? undefined : host?.service.elsewhere;
  const flags = open ? [open.data ?? paths.data, open.wal] : foldersOf(member, host);
  // A unit that quorate did not write may contain a variable instead of a path, or leave the folders to another file.
  const [data, wal] = flags[0]?.startsWith("/") === true ? flags : unnamedFolders(member, now, host?.data);
  // The WAL identifies the data, and it may be in its place while the database is not.
  const database = snapOf(paths);
  const lacksDatabase = host?.source !== undefined && data !== paths.data && !hasFilesIn(host.source, database);
  if ((now.data === "ours" && open === undefined && !lacksDatabase) || data === undefined) return [];
  const hasHadData = now.process === "up" || now.marker === "yes" || now.listed === "started";
  if (!hasHadData) return [];
  const inData = (folder: string): string => join(folder, "member", "wal");
  const [what, inFile, found] =
    open?.data !== undefined || data !== paths.data
      ? ["`paths.data` names another directory: the data", paths.data, data]
      : ["`paths.wal` names another directory: the log", paths.walDir ?? inData(paths.data), wal ?? inData(data)];
  if (inFile === found && open === undefined) return [];
  // A link, or a disk that was mounted later, can hide the folder that a process uses.
  const message = `${what} of ${name} is to be in ${inFile}, and is in ${inFile === found ? "another directory of that name" : found}`;
  const isGone = host?.source !== undefined && now.process !== "up" && host.source.data.kind !== "denied";
  const advice = adviceFor(
    context.spec,
    withFile(
      isGone
        ? repeating`neither directory has the complete data of ${name}: mount the data's disk, or finish moving the data, and run the same command again; if the data is gone for good, run ${quorate(request.goal === "recovered" ? "recover" : "up", "--replace-data", name)}`
        : byHand`undo the change of that path in the cluster file, or of the symbolic link on the host; or run ${quorate("stop")}, move the directory on each host (a copy from before the stop is out of date), and run ${quorate("up")}`,
    ),
    withoutFile(byHand`start ${name} with the directory that has its data`),
  );
  return [{ code: "E_DATA_ELSEWHERE", member: name, message, severity: "refuse", ...advice }];
}

/** A directory to which the cluster file returns, and whose old data a move could not rename. */
function outdatedTarget({ paths }: MemberSpec, host: Reachable | undefined): string | undefined {
  const source = host?.source;
  if (source === undefined) return undefined;
  const withFiles = [snapOf(paths), walOf(paths)].filter((path) => hasFilesIn(source, path));
  return readMarker(source.marker)?.outdated?.find((old) => withFiles.some((path) => isWithin(path, old)));
}

/** Where the data and the log of an adopted member are, as far as the folders of the cluster file show it. */
function unnamedFolders({ paths }: MemberSpec, now: MemberFacts, data: DataFact | undefined): string[] {
  if (now.adopted === undefined) return [];
  if (data?.kind === "foreign" && data.found.includes("member")) return [paths.data, "another directory"];
  // Without a process, the disk may just not be mounted.
  return now.process === "up" && now.data === "absent" ? ["another directory"] : [];
}
