/**
 * Quotes values for POSIX shell, and rejects paths and names that must not be sent to a host. Every value in a script
 * passes through this file.
 */
import { posix } from "node:path";
import { systemFolders } from "../../cluster-file/spec.ts";
import { shellWord } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";

/** Quote a text as one word of POSIX sh. @throws QuorateError E_HOST_VALUE for a NUL, which no word can contain */
export function quote(text: string): string {
  if (text.includes("\0")) throw refuse("a value for a host holds a NUL character", text);
  return shellWord(text);
}

/**
 * A quoted absolute path without `.`, `..`, doubled slashes or control characters.
 * @throws QuorateError E_HOST_VALUE
 */
export function quotePath(path: string): string {
  if (!path.startsWith("/") || posix.normalize(path) !== path || (path.endsWith("/") && path !== "/"))
    throw refuse("a path on a host must be absolute, without `.`, `..`, doubled slashes or a slash at its end", path);
  // oxlint-disable-next-line no-control-regex -- control characters are what is refused
  if (/[\u0000-\u001f\u007f]/.test(path)) throw refuse("a path on a host holds a control character", path);
  return quote(path);
}

/** As `quotePath`, and an empty word when there is no path. */
export const quoteOptionalPath = (path: string | undefined): string =>
  path === undefined ? quote("") : quotePath(path);

/** A quoted user or group name as useradd accepts it, or root's ID, for a container without names. @throws QuorateError E_HOST_VALUE */
export function quoteAccount(name: string): string {
  if (!/^\d{1,10}$/.test(name) && !/^[a-z_][a-z0-9_.-]{0,30}\$?$/i.test(name))
    throw refuse("not a user or group name", name);
  return quote(name);
}

/** A quoted `OWNER:GROUP` for chown. @throws QuorateError E_HOST_VALUE */
export function quoteOwnership({ owner, group }: { readonly owner: string; readonly group: string }): string {
  for (const name of [owner, group]) quoteAccount(name);
  return quote(`${owner}:${group}`);
}

/** A quoted systemd service unit name, `.service` added. @throws QuorateError E_HOST_VALUE */
export function quoteUnit(unit: string): string {
  const plain = unit.endsWith(".service") ? unit.slice(0, -".service".length) : unit;
  if (!/^[A-Za-z0-9_.:@\\][A-Za-z0-9_.:@\\-]{0,200}$/.test(plain)) throw refuse("not the name of a systemd unit", unit);
  return quote(`${plain}.service`);
}

/** An octal mode such as 0600. @throws QuorateError E_HOST_VALUE */
export function quoteMode(mode: string): string {
  if (!/^[0-7]{3,4}$/.test(mode)) throw refuse("not an octal file mode", mode);
  return mode;
}

/** Folders that are never removed or moved. A cluster file may name the last two for binaries and certificates. */
export const protectedFolders: ReadonlySet<string> = new Set([
  ...systemFolders,
  "/usr/local/bin",
  "/etc/kubernetes/ssl",
]);

/** The argument PROTECTED_FOLDERS of scripts/lib/enter-folder.sh. */
export const quoteProtectedFolders = (): string => quote([...protectedFolders].join(" "));

/** A quoted path to remove or move. @throws QuorateError E_HOST_VALUE also for a folder of the operating system */
export function quoteOwnPath(path: string): string {
  const quoted = quotePath(path);
  if (protectedFolders.has(path))
    throw refuse("quorate does not remove or move a directory of the operating system", path);
  return quoted;
}

function refuse(message: string, found: string): QuorateError {
  return new QuorateError("E_HOST_VALUE", message, { found: JSON.stringify(found) });
}
