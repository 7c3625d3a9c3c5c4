/** Gives a volume to members whose data is in their containers. The data is saved first, since that takes new ones. */
import { namesText, onlyIf, quorate } from "../../base/errors/advice.ts";
import type { Command, Remedy } from "../../base/errors/remedy.ts";
import { initialMembers } from "../../cluster-file/flags/initial-cluster.ts";
import { hasBitnamisImage, isInPod } from "../signs.ts";
import { membersAt, type Site, type SiteMember } from "../site.ts";
import { joinedWord, known, line, say, textOf, type Word } from "../words.ts";
import { userIdOf } from "./owner.ts";

/** Where no copy can be made after a stop, a backup carries the data over. */
export function addVolumeByBackup(names: readonly string[], site: Site): Remedy[] {
  const members = membersAt(site, names);
  const paths = namesText([...new Set(members.flatMap(({ unsafeData }) => unsafeData?.directories ?? []))]);
  const volume = members.some(isInPod) ? "a persistent volume claim" : "a volume";
  const save = say`stop the clients that write, and save the data with ${quorate("backup")}`;
  const mount = say`mount ${volume} at ${paths || "the data directory"} for ${namesText(names)}`;
  const restore = say`when the new containers run, bring the data back with ${quorate("restore")}`;
  if (site.members.some(({ servingUrl }) => servingUrl !== undefined)) return [save, mount, restore].map(once);
  const copy = say`copy what is left in ${paths || "the data directory"} to another place`;
  return [
    ...[save, mount, restore].map((step) => onlyIf("a member still answers", step)),
    ...[copy, mount].map((step): Remedy => ({ ...step, otherwise: true })),
  ].map(once);
}

/** Several steps of one advice may each need the volume. */
export const once = (step: Remedy): Remedy => ({ ...step, isOnce: true });

export interface Copying {
  readonly engine: string;
  readonly container: Word;
  readonly stop: Command;
  /** Ends with a slash, or is empty for the directory in which the commands are run. */
  readonly parent: string;
}

/** A container that is stopped still has its files. @returns also a clause that says where the copies belong */
export function copyOut(member: SiteMember, how: Copying): { readonly steps: Remedy[]; readonly mount: string } {
  const { engine, container, stop, parent } = how;
  const user = userIdOf(member);
  const copies = (member.unsafeData?.directories ?? []).map((inside, index) => ({
    inside: known(inside, "DATA_DIR"),
    copy: joinedWord(parent && known(parent, "DIRECTORY/"), container, index === 0 ? "-saved" : "-saved-wal"),
  }));
  const saving = copies.flatMap(({ inside, copy }) => [
    // `mkdir` fails where an earlier copy would be mixed with this one.
    say`save its data with ${line("mkdir", copy)} and ${line(engine, "cp", joinedWord(container, ":", inside, "/."), copy)}`,
    ...(user === undefined ? [] : [say`as root, give the copy to etcd's user with ${line("chown", "-R", user, copy)}`]),
  ]);
  const hasPeers = initialMembers(member.settings?.["initial-cluster"]).length > 1;
  const note =
    hasBitnamisImage(member) && hasPeers ? copies.slice(0, 1).map(({ copy }) => joinedWord(copy, "/member_id")) : [];
  const clearing = note.map(
    (path) =>
      say`as root, run ${line("rm", "-f", path)}, since Bitnami's scripts fail on that file outside of Kubernetes`,
  );
  return {
    steps: [say`stop ${member.name} with ${stop}`, ...saving, ...clearing],
    mount: `mount ${namesText(copies.map(({ inside, copy }) => `${textOf(copy)} at ${textOf(inside)}`))}`,
  };
}

/** One member at a time keeps the quorum. */
export function awaited({ servingUrl, isSilent, hasEnded }: SiteMember, names: readonly string[]): Remedy[] {
  if (names.length === 1 || isSilent === true || hasEnded === true) return [];
  const unless = servingUrl === undefined ? ", unless it was down before" : "";
  return [{ ...say`wait until it serves again${unless}`, joint: ", and " }];
}

/** Nobody may be surprised by an outage that the steps cause. */
export function pauseNotice(names: readonly string[], { members }: Site): Remedy[] {
  const hasSpare = members.length > 2 && members.every(({ servingUrl }) => servingUrl !== undefined);
  const mayServe = membersAt({ members }, names).some(({ isSilent, hasEnded }) => !isSilent && !hasEnded);
  if (hasSpare || !mayServe) return [];
  const when = members.length > 2 ? "unless all members serve now, expect" : "expect";
  return [once(say`${when} a short outage at each stop`)];
}

/** @returns the steps that must precede a remedy which works on the data of stopped containers */
export function volumeBefore(remedy: Remedy, site: Site): Remedy[] {
  const isCopied = ({ unsafeData, origin }: SiteMember): boolean =>
    unsafeData?.isLostAt === "removal" && origin?.engine !== undefined;
  const members = site.members.filter(isCopied).map(({ name }) => name);
  if (remedy.kind === "restore" || remedy.kind === "recover")
    return members.length === 0 ? [] : [{ kind: "add-volume", members }];
  const isOnData = remedy.kind === "set-data-aside" || remedy.kind === "copy-data" || remedy.kind === "own-data";
  if (!isOnData || !members.includes(remedy.member)) return [];
  return [
    { kind: "add-volume", members: [remedy.member] },
    { kind: "stop", members: [remedy.member] },
  ];
}

/**
 * The step before one that takes new containers.
 * @param check stands in where nothing shows that a member's data is at risk
 */
export function volumeFirst(names: readonly string[], site: Site, check: Remedy): Remedy {
  const members = membersAt(site, names).flatMap(({ name, unsafeData }) => (unsafeData === undefined ? [] : [name]));
  return members.length === 0 ? once(check) : { kind: "add-volume", members };
}

export const canCopyAfterStop = (names: readonly string[], site: Site): boolean =>
  membersAt(site, names).every(({ unsafeData }) => unsafeData?.isLostAt === "removal");
