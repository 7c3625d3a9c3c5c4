import { factsAbout, type Facts } from "../../observe/facts.ts";
import { logFolder } from "../../../data/salvage/folders.ts";
import { dataFolders } from "../../observe/question.ts";
import { movesWithData } from "../../observe/restore-folders.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import type { Rule } from "../request.ts";
import { givesUpCopy } from "./move-data.ts";

type Move = Record<"path" | "to", string>;

/** Moves foreign data, or the rest of a lost copy, aside for the members that the operator named. */
export const moveForeignData: Rule = (request, now) => {
  const { spec, moveAside, suffix } = request;
  const isForeign = ({ name }: MemberSpec): boolean =>
    moveAside.includes(name) && now.members[name]?.data === "foreign";
  const steps = spec.members
    .filter((member) => isForeign(member) || givesUpCopy(request, member, factsAbout(now, member)))
    .map((member) => ({
      kind: "move-aside" as const,
      member: member.name,
      moves: renamed(member, now, "aside", suffix),
    }));
  return { title: "move foreign data aside", steps };
};

const isMountPoint = (now: Facts, member: MemberSpec, folder: string): boolean =>
  factsAbout(now, member).mountPoints?.includes(folder) === true;

/**
 * A member's data folders, and the same paths with an ending, to which they are renamed. A mount point cannot be renamed,
 * so its content moves into a folder inside it. Only `member.aside-…` does not count as data there.
 */
export function renamed(member: MemberSpec, now: Facts, why: "aside" | "removed", suffix: string): Move[] {
  const inside = why === "aside" ? `member.aside-${suffix}` : `member.aside-${why}-${suffix}`;
  return dataFolders(member).map((path) => ({
    path,
    to: isMountPoint(now, member, path) ? `${path}/${inside}` : `${path}.${why}-${suffix}`,
  }));
}

/** The same, but of a folder that is a mount point or somebody else's, only etcd's own part: it stays on its disk. */
export function keptOnDisk(member: MemberSpec, now: Facts, ending: string): Move[] {
  const { data, dataEntries } = member.paths;
  const beside = (path: string): Move => ({ path, to: `${path}.${ending}` });
  function ofData(): Move[] {
    const own = `${data}/member`;
    const into = (aside: string, name: string): Move => ({ path: `${data}/${name}`, to: `${aside}/${name}` });
    if (!isMountPoint(now, member, data))
      return dataEntries?.map((name) => into(`${data}.${ending}`, name)) ?? [beside(data)];
    const notes = (dataEntries ?? []).filter((name) => name !== "member");
    return [beside(own), ...notes.map((name) => into(`${own}.${ending}`, name))];
  }
  function ofLog(folder: string): Move {
    if (!isMountPoint(now, member, folder)) return beside(folder);
    return logFolder(member) === folder
      ? { path: folder, to: `${folder}/member.${ending}` }
      : beside(logFolder(member));
  }
  return [...ofData(), ...(movesWithData(member) ? [] : dataFolders(member).slice(1).map(ofLog))];
}
