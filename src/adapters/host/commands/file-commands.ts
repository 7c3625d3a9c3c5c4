/** Commands that change files. Every replacement renames a complete, verified, synced file from a private folder. */
import { posix } from "node:path";
import type { Command } from "./command.ts";
import type { HostAction, RecordContent } from "../host.ts";
import {
  quote,
  quoteMode,
  quoteOptionalPath,
  quoteOwnership,
  quoteOwnPath,
  quotePath,
  quoteProtectedFolders,
} from "../quote.ts";
import { shellScript } from "../shell-script.ts";

type Action<K extends HostAction["do"]> = Extract<HostAction, { do: K }>;

/**
 * Write files of one folder and one owner, or one binary.
 * @param here the host is this machine, so a verified local file is linked or copied instead of sent
 */
export function putFiles(actions: readonly [Action<"put-file">, ...Action<"put-file">[]], here = false): Command {
  const [first] = actions;
  if (first.file !== undefined)
    return here ? putBinary(first, first.file) : { ...putBinary(first, undefined), payload: first.bytes };
  const modes = actions.map(({ mode }) => quoteMode(mode)).join(" ");
  const checksums = actions.map(({ sha256 }, index) => `${digest(sha256)}  ${index + 1}`).join("\n");
  const paths = actions.map(({ path }) => quotePath(path));
  const script = shellScript("host/scripts/put-files.sh", [
    quoteOwnership(first),
    quote(modes),
    quote(checksums),
    ...paths,
  ]);
  if (actions.length === 1) return { intent: `write ${first.path}`, script, payload: first.bytes };
  const names = actions.map(({ path }) => posix.basename(path)).join(", ");
  return { intent: `write ${names} in ${posix.dirname(first.path)}`, script, payload: () => withSizes(actions) };
}

export const copyProgram = (action: Action<"copy-program">): Command =>
  putBinary({ ...action, mode: "0755" }, action.from, "copy");

function putBinary(
  action: Omit<Action<"put-file">, "do" | "bytes">,
  source: string | undefined,
  ...how: readonly "copy"[]
): Command {
  return {
    intent: `write ${action.path}`,
    script: shellScript("host/scripts/put-binary.sh", [
      quotePath(action.path),
      quoteOwnership(action),
      quoteMode(action.mode),
      quote(digest(action.sha256)),
      quoteOptionalPath(source),
      ...how.map((word) => quote(word)),
    ]),
  };
}

/** Several files arrive as one payload, which begins with a line of all sizes in bytes. */
async function withSizes(actions: readonly Action<"put-file">[]): Promise<Uint8Array> {
  const contents = await Promise.all(actions.map(({ bytes }) => bytes()));
  return Buffer.concat([Buffer.from(`${contents.map(({ length }) => length).join(" ")}\n`), ...contents]);
}

function digest(sha256: string): string {
  if (!/^[0-9a-f]{64}$/.test(sha256)) throw new TypeError(`not a SHA-256: ${sha256}`);
  return sha256;
}

export function makeDirectories(actions: readonly Action<"make-directory">[]): Command {
  const folders = actions.flatMap((action) => [quotePath(action.path), quoteOwnership(action), quoteMode(action.mode)]);
  const names = actions.map(({ path }) => path).join(", ");
  return {
    intent: `make the ${actions.length > 1 ? "directories" : "directory"} ${names}`,
    script: shellScript("host/scripts/make-directories.sh", folders),
  };
}

export const syncFolders = (folders: readonly string[]): Command => ({
  intent: "sync directories",
  script: shellScript("host/scripts/sync-folders.sh", folders.map(quotePath)),
});

/** @param known digests, by file name, that were just verified and are not computed again */
export const sealRelease = (path: string, known: Readonly<Record<string, string>>): Command => ({
  intent: `write the manifest of the release in ${path}`,
  script: shellScript("host/scripts/seal-release.sh", [quotePath(path), ...Object.entries(known).flat().map(quote)]),
});

export const linkTo = ({ path, target }: Action<"link">): Command => ({
  intent: `point ${path} at ${target}`,
  script: shellScript("host/scripts/link.sh", [quotePath(path), quotePath(target)]),
});

export const swapLink = ({ path, from, to }: Action<"swap-link">): Command => ({
  intent: to === undefined ? `remove the link ${path}` : `point ${path} at ${to}`,
  script: shellScript("host/scripts/swap-link.sh", [quotePath(path), quoteOptionalPath(from), quoteOptionalPath(to)]),
});

export function moveAside({ path, to }: Action<"move-aside">): Command {
  // An entry keeps its name where it moves to a directory beside its own.
  const ending =
    posix.basename(to).replace(posix.basename(path), "") || posix.dirname(to).slice(posix.dirname(path).length);
  const args = [quoteOwnPath(path), quoteOwnPath(to), quote(ending), quoteProtectedFolders()];
  return { intent: `move ${path} to ${to}`, script: shellScript("host/scripts/move-aside.sh", args) };
}

export function removePath({ path, data = false, ifEmpty = false }: Action<"remove">): Command {
  const kind = data ? "data" : "other";
  const args = [quoteOwnPath(path), quote(ifEmpty ? "empty" : kind), quoteProtectedFolders()];
  return { intent: `remove ${path}`, script: shellScript("host/scripts/remove.sh", args) };
}

export const keepUnit = ({ path, to }: Action<"keep-unit">): Command => ({
  intent: `copy ${path} to ${to}`,
  script: shellScript("host/scripts/keep-unit.sh", [quotePath(path), quotePath(to)]),
});

export const appendText = (path: string, text: string): Command => ({
  intent: `append to ${path}`,
  script: shellScript("host/scripts/append.sh", [quotePath(path), quote(text)]),
});

/** Records are never larger than this. */
const mostBytes = 8 << 20;

export const readRecords = ({ paths, answer }: Action<"read-records">): Command => ({
  intent: "read the shared records",
  script: shellScript("host/scripts/read-records.sh", [mostBytes, ...paths.map((path) => quotePath(path))]),
  answer: (text) => answer(text.trimEnd().split("\n").map(contentIn)),
});

function contentIn(line: string): RecordContent {
  if (line.startsWith("+")) return Buffer.from(line.slice(1), "base64");
  return line === "-" ? "absent" : "unreadable";
}

export const readFile = ({ path, firstBytes, answer }: Action<"read-file">): Command => ({
  intent: `read ${path}`,
  script: shellScript("host/scripts/read-file.sh", [
    quotePath(path),
    mostBytes,
    ...(firstBytes === undefined ? [] : [firstBytes]),
  ]),
  answer,
});
