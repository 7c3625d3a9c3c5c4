/** Gives a member's data to the user that runs etcd. */
import type { Command, Remedy, RemedyOf } from "../../base/errors/remedy.ts";
import { isInContainer, isInPod } from "../signs.ts";
import { memberAt, type Site, type SiteMember } from "../site.ts";
import { known, line, say, type Word } from "../words.ts";

/** As lists of words, for wherever the directory can be reached. */
export function ownerCommands({ directory, isMissing }: RemedyOf<"own-data">, user: Word): Word[][] {
  const path = known(directory, "DATA_DIR");
  return [...(isMissing === true ? [["mkdir", "-p", path]] : []), ["chown", "-R", user, path]];
}

/** Another image does not know its users' names. Where root is refused, a start script has changed the user. */
export const userIdOf = ({ origin }: Pick<SiteMember, "origin">): string | undefined =>
  /^[1-9]\d*(?::\d+)?$/.exec(origin?.user ?? "")?.[0];

export const numericUser = (member: SiteMember): Word => known(userIdOf(member), "UID");

/** @param run the command that runs these words on the directory */
export const ownDataBy = (remedy: RemedyOf<"own-data">, user: Word, run: (...words: Word[]) => Command): Remedy[] =>
  ownerCommands(remedy, user).map((words) =>
    words[0] === "mkdir"
      ? say`create its data directory with ${run(...words)}`
      : say`make the user that runs etcd the owner of its data with ${run(...words)}`,
  );

export function ownData(remedy: RemedyOf<"own-data">, site: Site): Remedy[] {
  const member = memberAt(site, remedy.member);
  if (isInContainer(member) || isInPod(member))
    return [say`make the user that runs etcd the owner of what its container has at ${remedy.directory}`];
  return ownDataBy(remedy, known(member.origin?.user, "USER"), line);
}
