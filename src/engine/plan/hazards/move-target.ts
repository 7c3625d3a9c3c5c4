/** Whether the directories to which a plan moves data can take it. All are checked before any member stops. */
import { dirname, relative } from "node:path";
import type { Reachable } from "../../../adapters/host/host.ts";
import { repeating } from "../../../base/errors/advice.ts";
import { memberNamed, type MemberSpec } from "../../../cluster-file/spec.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { isWithin, movingParts, significantNames, type DataPart } from "../../observe/data-layout.ts";
import { reachableHost } from "../../observe/observation.ts";
import { dataFolders } from "../../observe/question.ts";
import { relocationIn } from "../../steps/kinds.ts";
import { keptBy, type Relocation } from "../../steps/relocation.ts";
import type { HazardContext } from "../hazards.ts";
import { refuse, type Plan, type Problem } from "../plan.ts";

const mebibyte = 2 ** 20;
/** Bytes besides the copy. etcd allocates a WAL segment of 64 MB at its start, and the data grows until the stop. */
const headroom = 128 * mebibyte;

/** One directory of one member that is to be copied. */
interface Copy {
  readonly member: MemberSpec;
  readonly relocation: Relocation;
  readonly part: DataPart;
  /** The directory of the cluster file that receives it. */
  readonly target: string;
  /** The host, as observed at both places. */
  readonly host: Reachable;
}

export function moveHazards(context: HazardContext, { stages }: Plan): Problem[] {
  const relocations = stages
    .flatMap(({ steps }) => steps)
    .flatMap((step) => {
      const relocation = relocationIn(step);
      return relocation === undefined ? [] : [{ member: memberNamed(context.spec, step.member), relocation }];
    });
  const copies = relocations.flatMap(({ member, relocation }) => copiesOf(context, member, relocation));
  const unfit = copies.flatMap((copy) => unfitTarget(context, copy, copies) ?? []);
  // The data and the WAL often have the same target, and one problem of a member is enough.
  const refusals = [...unfit, ...lackOfRoom(copies)].filter(
    (problem, index, all) => all.findIndex(({ member }) => member === problem.member) === index,
  );
  if (refusals.length > 0) return refusals;
  return [
    ...logFileHazards(context, relocations.filter(({ relocation }) => relocation.account?.isNew === true).length > 0),
    ...relocations.flatMap(({ member, relocation }) => keptNotice(member, relocation)),
  ];
}

function copiesOf({ observation }: HazardContext, member: MemberSpec, relocation: Relocation): Copy[] {
  const host = reachableHost(observation, member.name)?.source;
  if (host === undefined) return [];
  const { data, wal } = member.paths;
  const walTarget = (part: DataPart): string => wal ?? (relocation.from.data === data ? part.to : data);
  return movingParts(relocation.from, relocation.to).map((part) => {
    return { member, relocation, part, host, target: part.what === "data" ? data : walTarget(part) };
  });
}

function unfitTarget({ spec }: HazardContext, copy: Copy, all: readonly Copy[]): Problem | undefined {
  const { member, relocation, part, target, host } = copy;
  const { name } = member;
  const intent = `the ${part.what} of ${name} is to move to ${target}`;
  const real = (path: string): string => host.disks[path]?.real ?? path;

  const left = all
    .filter((other) => other.member === member)
    .map((other) => (other.part.what === "data" ? relocation.from.data : other.part.from));
  const nested = left.find((path) => isWithin(real(path), real(target)) || isWithin(real(target), real(path)));
  if (nested !== undefined) {
    const message = `${intent}, and that overlaps with the present directory ${nested}`;
    const next =
      "name a directory outside of the present one; if you need exactly this path, move the data to that other directory first, and to this path in a second run";
    return refuse("E_DATA_ELSEWHERE", name, message, next);
  }
  const kind = host.stats[target]?.kind ?? "dir";
  if (kind === "link") return refuse("E_HOST_LINK", name, `${intent}, which is a link that quorate does not follow`);
  if (kind !== "dir")
    return refuse("E_DATA_ELSEWHERE", name, `${intent}, which is not a directory`, "name another directory");
  if (lacksParent(copy)) {
    const message = `${intent}, but ${dirname(target)} does not exist, and etcd has to write there to begin a new WAL`;
    const next = `create it for the user ${spec.service.user}, or name it as \`paths.wal\` instead of \`paths.wal-dir\``;
    return refuse("E_DATA_ELSEWHERE", name, message, next);
  }

  const found = foreignNames(copy);
  if (found.length === 0) return undefined;
  const message = `${intent}, which is not empty: it has ${found.slice(0, 5).join(", ")}`;
  const remedy = repeating`check what the directory holds: an earlier copy of the member's data would be out of date. Move the content away, or name another directory, and run the same command again`;
  return refuse("E_DATA_ELSEWHERE", name, message, adviceFor(spec, remedy));
}

/** quorate would create the directories above `paths.wal-dir` for root, unless one of them is the data directory. */
function lacksParent({ member, relocation, target, host }: Copy): boolean {
  const { existing, real = target } = host.disks[target] ?? {};
  const isNamedItself = target === member.paths.walDir && dirname(target) !== member.paths.data;
  return isNamedItself && relocation.account !== undefined && existing !== undefined && existing !== dirname(real);
}

function foreignNames({ member, relocation: { unfinished }, part, target, host }: Copy): string[] {
  // The step first clears what an interrupted move has left, and the copy itself refuses whatever else is there.
  const ofInterrupted = unfinished === undefined ? [] : movingParts(unfinished.from, unfinished.to);
  const cleared = ofInterrupted.map(({ from, to }) => (unfinished?.phase === "copying" ? to : from));
  if (cleared.some((path) => path === part.to || isWithin(path, target))) return [];
  // The member's other directory may lie in this one.
  const own = dataFolders(member).map((path) => relative(target, path).split("/")[0]);
  return significantNames(host.contents?.[target]?.names).filter((name) => !own.includes(name));
}

/** Copies to one disk add up, also those of several members on one machine. */
function lackOfRoom(copies: readonly Copy[]): Problem[] {
  const diskOf = ({ member, host, target }: Copy): string => {
    const disk = host.disks[target];
    return JSON.stringify([host.machineId || member.name, disk?.boundFrom ?? disk?.mount]);
  };
  const bytesIn = ({ host }: Copy, path: string): number => host.contents?.[path]?.bytes ?? 0;
  return copies.flatMap((copy): Problem[] => {
    const { member, host, target } = copy;
    const disk = host.disks[target];
    const sharing = copies.filter((other) => diskOf(other) === diskOf(copy));
    // What an interrupted copy has left there is removed first.
    const needed = sharing.reduce(
      (sum, one) => sum + bytesIn(one, one.part.from) - bytesIn(one, one.part.to),
      headroom,
    );
    if (disk === undefined || disk.freeBytes >= needed) return [];
    const free = Math.floor(disk.freeBytes / mebibyte);
    const wanted = Math.ceil(needed / mebibyte);
    const message = `${target} on ${member.name} has ${free} MiB free, and the move needs ${wanted} MiB`;
    const next = `free at least ${wanted - free} MiB on ${disk.mount}, or name a directory on another disk`;
    return [refuse("E_NO_SPACE", member.name, message, next)];
  });
}

/** etcd exits when it cannot open its log file, which is not quorate's to give away. */
function logFileHazards({ spec }: HazardContext, changesOwner: boolean): Problem[] {
  const files = (spec.etcd.settings["log-outputs"] ?? "").split(",").filter((output) => output.startsWith("/"));
  if (!changesOwner || files.length === 0) return [];
  const message = `etcd writes its log to ${files.join(", ")}, whose owner quorate does not change`;
  const next = `let the user ${spec.service.user} write there on each host first, or etcd will not start`;
  return [{ code: "E_DATA_OWNER", member: undefined, message, severity: "warn", next }];
}

function keptNotice({ name }: MemberSpec, relocation: Relocation): Problem[] {
  const kept = keptBy(relocation);
  if (kept.length === 0) return [];
  const message = `the old files of ${name} stay on its host, and no member starts on them again`;
  const next = "remove them when the cluster is healthy and you no longer need them";
  return [{ code: "E_KEPT", member: name, message, severity: "warn", found: kept.join(", "), next }];
}
