/** The context for reading a cluster file: its path, the environment, the user. Defaults come from this machine. */
import { accessSync, constants, readFileSync, statSync } from "node:fs";
import { homedir, userInfo } from "node:os";
import { dirname, isAbsolute, join, relative, resolve } from "node:path";
import { userName } from "../base/files/user-name.ts";

export interface FileContext {
  /** Absolute path of the cluster file. */
  readonly file: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly home: string;
  /** The user who runs quorate: the owner of a local cluster's files. */
  readonly user: string;
  readonly group: string;
  readonly inspect: (path: string) => FileState;
  /** The fields with a `${NAME}`, as `pathText` writes them. */
  readonly substituted?: readonly string[];
  /** Why `backup.ping` has no value on this machine. */
  readonly whyNoPing?: string | undefined;
}

/** A file on the operator's machine. `worldWritable` is about the file itself, not its folder. */
export type FileState =
  | { readonly kind: "missing" }
  | { readonly kind: "unreadable"; readonly why: string }
  | { readonly kind: "file" | "folder"; readonly worldWritable: boolean };

export interface ReadOptions extends Partial<Omit<FileContext, "file" | "substituted" | "whyNoPing">> {
  /** Path of the cluster file, for problems. Relative paths in the text start in its folder. */
  readonly file: string;
  /** Default: the current directory. */
  readonly cwd?: string;
}

export function fileContextOf(options: ReadOptions): FileContext {
  const { file, cwd = process.cwd(), env = process.env, home = homedir(), inspect = inspectFile } = options;
  const { user, group } = { ...whoami(), ...options };
  return { file: resolve(cwd, file), env, home, user, group, inspect };
}

/** An absolute path on the operator's machine. `~/` is the home folder; other paths start at the cluster file. */
export function operatorPath(context: FileContext, path: string): string {
  if (path === "~" || path.startsWith("~/")) return join(context.home, path.slice(1));
  return isAbsolute(path) ? resolve(path) : resolve(dirname(context.file), path);
}

/** A path that was typed in `cwd`, as the cluster file must have it so that `operatorPath` finds the same file. */
export function writtenPath(typed: string, cwd: string, file: string): string {
  if (isAbsolute(typed) || typed === "~" || typed.startsWith("~/")) return typed;
  const fromFile = relative(dirname(resolve(cwd, file)), resolve(cwd, typed));
  return fromFile === ".." || fromFile.startsWith("../") ? fromFile : `./${fromFile}`;
}

function whoami(): { user: string; group: string } {
  const user = userName();
  return { user, group: groupName(primaryGroup()) ?? user };
}

function primaryGroup(): number | undefined {
  try {
    return userInfo().gid;
  } catch {
    return process.getegid?.();
  }
}

/** Node cannot look up the names of groups, so this reads /etc/group. */
function groupName(gid: number | undefined): string | undefined {
  try {
    const line = readFileSync("/etc/group", "utf8")
      .split("\n")
      .find((each) => each.split(":")[2] === String(gid));
    return line?.split(":")[0];
  } catch {
    return undefined;
  }
}

/** For a cluster file that arrives before the files that it names. */
export function inspectIfThere(path: string): FileState {
  const state = inspectFile(path);
  return state.kind === "missing" ? { kind: "file", worldWritable: false } : state;
}

export function inspectFile(path: string): FileState {
  try {
    const stat = statSync(path);
    accessSync(path, stat.isDirectory() ? constants.R_OK | constants.X_OK : constants.R_OK);
    return { kind: stat.isDirectory() ? "folder" : "file", worldWritable: (stat.mode & 0o002) !== 0 };
  } catch (error) {
    const code = (error as NodeJS.ErrnoException).code ?? "unknown";
    return code === "ENOENT" || code === "ENOTDIR" ? { kind: "missing" } : { kind: "unreadable", why: code };
  }
}
