import { factsAbout, type Facts } from "../../observe/facts.js";
import { logFolder } from "../../../data/salvage/folders.js";
import { dataFolders } from "../../observe/question.js";
import type { MemberSpec } from "../../../cluster-file/spec.js";
import type { Rule } from "../request.js";

/** Moves foreign data aside for the members that the operator named. */
export const moveForeignData: Rule = ({ spec, moveAside, suffix }, now) => {
  const steps = spec.members
    .filter((member) => moveAside.includes(member.name) && now.members[member.name]?.data === "foreign")
    .map((member) => ({ kind: "move-aside" as const, member: member.name, moves: renamed(member, `aside-${suffix}`) }));
  return { title: "move foreign data aside", steps };
};

/** A member's data folders, and the same paths with a suffix, to which they are renamed. */
export const renamed = (member: MemberSpec, ending: string): { path: string; to: string }[] =>
  dataFolders(member).map((path) => ({ path, to: `${path}.${ending}` }));

/** The same, but of a folder that is a mount point, etcd's own folder in it: the data stays on its disk. */
export const keptOnDisk = (member: MemberSpec, now: Facts, ending: string): ReturnType<typeof renamed> =>
  dataFolders(member).map((folder) => {
    const inner = folder === member.paths.data ? `${folder}/member` : logFolder(member);
    const path = factsAbout(now, member).mountPoints?.includes(folder) === true ? inner : folder;
    return { path, to: `${path}.${ending}` };
  });
