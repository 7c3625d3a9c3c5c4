/** The command lines that start scripts/shell-loop.sh, the one shell that quorate keeps on a host. */
import { invariant } from "../../base/errors/errors.ts";
import { scriptLine } from "./shell-script.ts";

/** How to become root on a host: "none" if the user is root or need not be, or sudo without or with a password. */
export type Become = "none" | "sudo" | "sudo-password";

/** The program that the shell runs. @param nonce lower-case hexadecimal, new for every shell */
export const shellProgram = (nonce: string): string => `set -- ${nonce}; ${scriptLine("host/scripts/shell-loop.sh")}`;

/** sudo's password prompt. It contains the nonce, so that it is recognized whatever the host's language. */
export const passwordPrompt = (nonce: string): string => `${nonce}-password`;

/**
 * The command line for any remote login shell: one line with single quotes only, and within them nothing that bash,
 * dash, zsh, fish or csh treats specially (no quote, backslash, exclamation mark or newline).
 * @param enter the command that runs a program in a container, in words that need no quotes
 */
export function remoteCommand(nonce: string, become: Become, enter: readonly string[] = []): string {
  invariant(
    enter.every((word) => /^[\w.-]+$/.test(word)),
    "the way into a container needs no quotes",
  );
  const shell = [...enter, "/bin/sh"].join(" ");
  if (become === "none") return `exec ${shell} -c '${shellProgram(nonce)}'`;
  const ask = become === "sudo" ? "-n" : `-S -p ${passwordPrompt(nonce)}`;
  // The operator's ssh configuration may log in as root. Then sudo is not needed, and may not be installed.
  const asRoot = `[ "$(id -u)" = 0 ] || exec env LC_ALL=C sudo ${ask} -- ${shell} -c "$1"; exec ${shell} -c "$1"`;
  return `exec /bin/sh -c '${asRoot}' sh '${shellProgram(nonce)}'`;
}
