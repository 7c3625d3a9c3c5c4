/** Directories and files that only the effective user and root can write. Whoever else could, could plant code. */
import { lstatSync, mkdirSync, readlinkSync, type Stats } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";

const mostLinks = 8;

/** An access control list that lets somebody write shows in the bits of the group. */
export const isPrivate = ({ uid, mode }: Pick<Stats, "uid" | "mode">, user = process.geteuid?.()): boolean =>
  (uid === user || uid === 0) && (mode & 0o022) === 0;

/**
 * Checks each directory from the root down, also those on the way to the target of a link. So nothing is read or made
 * below another user's directory, such as the HOME that `sudo -E` keeps.
 * @param path absolute
 * @param mayMake how many of the last directories are made if they are missing
 * @returns the path without links; undefined when it is missing or not private
 * @throws the errors of the file system
 */
export function privateFolder(path: string, mayMake = 0, linksLeft = mostLinks): string | undefined {
  const isRoot = dirname(path) === path;
  const parent = isRoot ? path : privateFolder(dirname(path), mayMake - 1, linksLeft);
  if (parent === undefined) return undefined;
  const folder = join(parent, basename(path));
  // With `recursive`, it is no error that another run has just made it.
  if (mayMake > 0 && lstatSync(folder, { throwIfNoEntry: false }) === undefined)
    mkdirSync(folder, { mode: 0o755, recursive: true });
  const found = lstatSync(folder, { throwIfNoEntry: false });
  if (found?.isSymbolicLink() === true)
    return linksLeft > 0 ? privateFolder(resolve(parent, readlinkSync(folder)), 0, linksLeft - 1) : undefined;
  return found?.isDirectory() === true && isPrivate(found) ? folder : undefined;
}
