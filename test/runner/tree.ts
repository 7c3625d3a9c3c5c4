/** What is being tested, as git names it. */
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";

function git(checkout: string, args: readonly string[], env: NodeJS.ProcessEnv = process.env): string | undefined {
  const { status, stdout } = spawnSync("git", args, { cwd: checkout, env, encoding: "utf8" });
  return status === 0 ? stdout.trim() : undefined;
}

export const headOf = (checkout: string): string | undefined => git(checkout, ["rev-parse", "HEAD"]);

/** @returns the hash of the working tree, with changes and new files; nothing outside of a repository */
export function treeOf(checkout: string): string | undefined {
  const ownIndex = git(checkout, ["rev-parse", "--git-path", "index"]);
  if (ownIndex === undefined) return undefined;
  const folder = mkdtempSync(join(tmpdir(), "quorate-index-"));
  try {
    const env = { ...process.env, GIT_INDEX_FILE: join(folder, "index") };
    // With a copy of the index, git reads only the files that have changed.
    if (existsSync(resolve(checkout, ownIndex)))
      cpSync(resolve(checkout, ownIndex), env.GIT_INDEX_FILE, { preserveTimestamps: true });
    return git(checkout, ["add", "--all"], env) === undefined ? undefined : git(checkout, ["write-tree"], env);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** @returns this commit and those between it and HEAD; nothing if it is not in the history of HEAD */
export function commitsSince(checkout: string, commit: string): Set<string> | undefined {
  const first = git(checkout, ["rev-parse", "--verify", "--end-of-options", `${commit}^{commit}`]);
  if (first === undefined || git(checkout, ["merge-base", "--is-ancestor", first, "HEAD"]) === undefined)
    return undefined;
  const later = git(checkout, ["rev-list", "--ancestry-path", `${first}..HEAD`]) ?? "";
  return new Set([first, ...later.split("\n").filter((line) => line !== "")]);
}
