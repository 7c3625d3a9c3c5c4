/** Lets Node keep the code that it has compiled, which spares a command about a quarter of its start. */
import { lstatSync, mkdirSync } from "node:fs";
import module from "node:module";
import { dirname, isAbsolute, join, normalize } from "node:path";
import { cacheRoot } from "../base/files/cache-root.ts";

/** Only a cache directory that is there already is used, so a look at somebody's server leaves nothing behind. */
export function useCompileCache(environment: NodeJS.ProcessEnv): void {
  // Node does not cache the files within the executable.
  if (process.getBuiltinModule("node:sea").isSea()) return;
  try {
    const root = normalize(cacheRoot(environment));
    if (!isAbsolute(root) || !isPrivatePath(root)) return;
    const folder = join(root, "node");
    // Node makes its own directories as the umask says, so this one must keep others out.
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    if (isClosed(folder, 0o077)) module.enableCompileCache(folder);
  } catch {
    // Without the cache, a command only starts later.
  }
}

/** Whoever can write a directory on the path could plant code. */
const isPrivatePath = (path: string): boolean =>
  (dirname(path) === path || isPrivatePath(dirname(path))) && isClosed(path, 0o022);

/** A directory of this user or root, and no link. An access control list shows in the bits of the group. */
function isClosed(path: string, forbiddenBits: number): boolean {
  const found = lstatSync(path);
  return found.isDirectory() && (found.uid === 0 || found.uid === process.geteuid?.()) && !(found.mode & forbiddenBits);
}
