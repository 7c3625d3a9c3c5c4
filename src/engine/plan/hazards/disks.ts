/** Disks that are read-only, or that have too little room for what the steps of a member write there. */
import { dirname } from "node:path";
import type { DiskFact } from "../../../adapters/host/host.ts";
import { again } from "../../../base/errors/advice.ts";
import type { Remedy } from "../../../base/errors/remedy.ts";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import { adviceFor, platformKeeps } from "../../../platforms/of-cluster.ts";
import { databaseBytesOf, dataRoom, roomToRestore, roomToServe } from "../../observe/database.ts";
import { servingIn } from "../../observe/observation.ts";
import { dataFolders, trustRoot } from "../../observe/question.ts";
import { filesRoom, freeForQuorate, stateDiskOf } from "../../observe/writable-disks.ts";
import type { Directory, RoomFor } from "../../steps/needs.ts";
import type { HazardContext } from "../hazards.ts";
import type { Problem } from "../plan.ts";
import type { MemberNeeds } from "./needs.ts";
import { isReadOnlyForMember } from "../../observe/disk-room.ts";
import { orAnotherHost, orAnotherSurvivor, remount } from "./disk-advice.ts";

/** Bytes: room for two releases. */
const binariesRoom = 300 * 2 ** 20;

interface Room {
  readonly bytes: number;
  readonly severity: "refuse" | "warn";
  /** Completes "PATH on MEMBER has N MiB free; ". */
  readonly text: (size: string) => string;
}

/** One need of a step, at one path. */
interface Demand {
  readonly directory: Directory;
  readonly path: string;
  readonly disk: DiskFact;
  readonly rooms: readonly Room[];
}

const sizeText = (bytes: number): string => `${Math.round(bytes / 2 ** 20)} MiB`;

/** @returns at most one problem for each disk, the worst one */
export function diskProblems(context: HazardContext, own: MemberNeeds): Problem[] {
  const worst = new Map<string, Problem>();
  for (const demand of demandsOf(context, own)) {
    const problem = problemOf(context, own, demand);
    const { mount } = demand.disk;
    if (problem !== undefined && worst.get(mount)?.severity !== "refuse") worst.set(mount, problem);
  }
  return [...worst.values()];
}

/** The data comes first, and then the largest demand, so that a disk's problem names what matters most. */
function demandsOf(context: HazardContext, { member, host, needs }: MemberNeeds): Demand[] {
  const demands = needs.flatMap((need): Demand[] => {
    if (need.kind !== "room" && need.kind !== "writable") return [];
    return pathsOf(context.spec, member, need.in).flatMap((path) => {
      const disk = need.in === "state" ? stateDiskOf(member, host) : host.disks[path];
      const rooms = need.kind === "room" ? roomsFor(context, member, need.for, path) : [];
      return disk === undefined ? [] : [{ directory: need.in, path, disk, rooms }];
    });
  });
  const isData = ({ directory }: Demand): number => Number(directory === "data");
  const largest = ({ rooms }: Demand): number => Math.max(0, ...rooms.map(({ bytes }) => bytes));
  return demands.toSorted((one, other) => isData(other) - isData(one) || largest(other) - largest(one));
}

function pathsOf(spec: Spec, member: MemberSpec, directory: Directory): string[] {
  if (directory === "data") return dataFolders(member);
  if (directory === "state") return [member.paths.state];
  // Where the owner has the definition, these paths are only defaults, and nothing is written there.
  if (platformKeeps(spec, "settings")) return [];
  if (directory === "certificates") return [trustRoot(spec, member)];
  return [directory === "unit" ? dirname(member.paths.unit) : member.paths.binaries];
}

const needed = (bytes: number): Room => ({
  bytes,
  severity: "refuse",
  text: (size) => `${size} ${bytes === filesRoom ? "is" : "are"} needed`,
});

/** @param written bytes that the run puts there before the start */
const toGrow = (written: number): Room => ({
  bytes: written + dataRoom,
  severity: "warn",
  text: (size) => `etcd is started, but it should have ${size}, and it exits when the disk is full`,
});

/** @returns the limits of the free space, the one that refuses first */
function roomsFor(context: HazardContext, member: MemberSpec, purpose: RoomFor, path: string): Room[] {
  const isWal = path === member.paths.wal;
  switch (purpose) {
    case "files":
      return [needed(filesRoom)];
    case "release":
      return [needed(binariesRoom)];
    case "growth":
      return [toGrow(0)];
    case "copy": {
      const database = isWal ? 0 : databaseBytesOf(context.observation, member.name);
      const text = (size: string): string => `the recovery needs ${size} for a copy of the data and a new WAL`;
      return [{ ...needed(database + roomToServe), text }, toGrow(database)];
    }
    case "snapshot": {
      const { length = 0 } = context.request.restoration?.snapshot ?? {};
      const localMembers = member.host.kind === "local" ? context.spec.members.length : undefined;
      const bytes = roomToRestore(isWal ? 0 : length, localMembers);
      return [{ ...needed(bytes), text: (size) => `the restore needs ${size} beside the old data` }];
    }
    case "first-start":
      return context.facts.formed === "no" ? [needed(dataRoom)] : toJoin(context, isWal);
  }
}

/** A member that joins gets the whole database, on the disk that keeps its old data. */
function toJoin({ request, observation }: HazardContext, isWal: boolean): Room[] {
  const sources = [...servingIn(observation.etcd).map(({ name }) => name), request.diagnosis?.record?.survivor ?? ""];
  const database = isWal ? 0 : Math.max(...sources.map((name) => databaseBytesOf(observation, name)));
  const text = (size: string): string => `to join, it needs ${size} beside its old data`;
  return [{ ...needed(database + roomToServe), text }, toGrow(database)];
}

function problemOf(context: HazardContext, { member, host }: MemberNeeds, demand: Demand): Problem | undefined {
  const { directory, path, disk, rooms } = demand;
  const { name } = member;
  const advice = (cure: Remedy, isWarning: boolean): ReturnType<typeof adviceFor> =>
    adviceFor(context.spec, cure, ...(isWarning ? [] : [again, ...otherWays(context, member)]));
  if (isReadOnlyForMember(disk)) {
    const message = `the disk of ${path} on ${name} is read-only`;
    const cure = remount(name, `the disk at ${disk.mount}`);
    return { code: "E_READ_ONLY", member: name, message, severity: "refuse", ...advice(cure, false) };
  }
  const free = directory === "data" ? disk.freeBytes : freeForQuorate(disk, host);
  const lack = rooms.find(({ bytes }) => free < bytes);
  if (lack === undefined) return undefined;
  const { severity } = lack;
  const message = `${path} on ${name} has ${sizeText(free)} free; ${lack.text(sizeText(lack.bytes))}`;
  const enough = Math.max(...rooms.map(({ bytes }) => bytes));
  const cure: Remedy = { kind: "free-space", members: [name], bytes: enough, path: disk.mount };
  return { code: "E_NO_SPACE", member: name, message, severity, ...advice(cure, severity === "warn") };
}

/** What helps if the disk stays as it is. */
const otherWays = ({ spec, request }: HazardContext, member: MemberSpec): Remedy[] =>
  request.diagnosis?.record?.survivor === member.name ? orAnotherSurvivor() : orAnotherHost(spec, member);
