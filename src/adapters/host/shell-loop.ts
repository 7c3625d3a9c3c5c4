/**
 * The command that quorate runs on a host: a POSIX shell that reads frames from its standard input until the connection
 * ends. A login shell takes a quarter of a second to start, so there is one per host and run.
 *
 * A frame is `ID CHAIN SCRIPT-BYTES PAYLOAD-BYTES\n`, the script and the payload. The script runs in a subshell with
 * exactly the payload as its input. Input that it does not read is discarded, so that the next frame is read correctly.
 * When a frame fails, the rest of its chain is skipped, so frames can be sent without waiting for answers. A script
 * ends with `#` and the nonce: if a lost connection cuts it short, it does not run.
 * A script may use `$u`, the ID of the user it runs as, and `$$`, the process ID of the shell itself.
 * The answer is the script's output and `\nNONCE ID STATUS\n`, and on standard error `NONCE ID\n`.
 */

/** How to become root on a host: "none" if the user is root or need not be, or sudo without or with a password. */
export type Become = "none" | "sudo" | "sudo-password";

const path = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

/** `head -c` reads no more bytes than requested, and `read` no more than a line: the next frame stays complete. */
const loop = [
  `umask 077; export LC_ALL=C PATH=${path}; unset ENV BASH_ENV CDPATH; cd /; u=$(id -u); b=; echo "$k 0" >&2; echo "$k ready $$"`,
  `while read -r i c n p; do s=$(head -c "$n"); case $s in *"#$k") ;; *) exit 1;; esac`,
  `if [ "$c" = "$b" ]; then head -c "$p" >/dev/null; r=skip`,
  `elif [ "$p" -gt 0 ]; then head -c "$p" | { (eval "$s"); r=$?; cat >/dev/null; exit $r; }; r=$?`,
  `else (eval "$s") </dev/null; r=$?; fi`,
  `[ "$r" = 0 ] || b=$c; echo; echo "$k $i $r"; echo "$k $i" >&2; done`,
].join("; ");

/** The program that the shell runs. @param nonce lower-case hexadecimal, new for every shell */
export const shellProgram = (nonce: string): string => `k=${nonce}; ${loop}`;

/** sudo's password prompt. It contains the nonce, so that it is recognized whatever the host's language. */
export const passwordPrompt = (nonce: string): string => `${nonce}-password`;

/**
 * The command line for any remote login shell: one line with single quotes only, and within them nothing that bash,
 * dash, zsh, fish or csh treats specially (no quote, backslash, exclamation mark or newline).
 */
export function remoteCommand(nonce: string, become: Become): string {
  if (become === "none") return `exec /bin/sh -c '${shellProgram(nonce)}'`;
  const ask = become === "sudo" ? "-n" : `-S -p ${passwordPrompt(nonce)}`;
  // The operator's ssh configuration may log in as root. Then sudo is not needed, and may not be installed.
  const asRoot = `[ "$(id -u)" = 0 ] || exec env LC_ALL=C sudo ${ask} -- /bin/sh -c "$1"; exec /bin/sh -c "$1"`;
  return `exec /bin/sh -c '${asRoot}' sh '${shellProgram(nonce)}'`;
}
