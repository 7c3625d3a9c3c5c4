/** The cluster's lock on a host. scripts/lock.sh describes how it works. */
import { quote, quotePath } from "./quote.js";
import type { LockHolder } from "./host.js";
import { shellScript } from "./shell-script.js";

/** Sets $n to the highest number or 0, and $h, $g, $o to its holder. If that runs, $a is "alive", $e its session. */
const find = (lock: string): string =>
  [
    `n=0; for f in ${lock}/*; do f=\${f##*/}; case $f in *[!0-9]*) ;; *) [ "$f" -gt "$n" ] && n=$f;; esac; done`,
    `a=; h=; g=; o=; [ "$n" = 0 ] || { read -r h g o <${lock}/$n; } 2>/dev/null`,
    'case $h in ""|free) ;; *) l=; { read -r l <"/proc/$h/stat"; } 2>/dev/null; q=; { read -r q </proc/sys/kernel/random/boot_id; } 2>/dev/null',
    '  case $l in *") Z "*|"") ;; *) if [ "$q" = "$o" ]; then set -- ${l##*) }; [ "${20-}" = "$g" ] && a=alive && e=$4; fi;; esac;;',
    "esac",
  ].join("\n");

/** The part of the observe script that prints the holder as JSON in the section "lock". */
export function lockSight(state: string): string[] {
  const folder = quotePath(state);
  return [
    find(`${folder}/lock`),
    `if [ "$a" = alive ]; then s lock; tail -n +2 -- ${folder}/lock/$n | head -c 8192; fi`,
  ];
}

/**
 * Prints "ours", or "held" and the holder as JSON. A shell that already holds the lock keeps it.
 * @param steal end the holder's whole session first, so that the holder can change nothing more. A holder of the same
 *   run is not ended: two members of a cluster file may be on one host
 */
export function lockScript(state: string, holder: LockHolder, steal: boolean): string {
  const stealUnless = steal ? `"run":${JSON.stringify(holder.run)}` : "";
  return shellScript("host/scripts/lock.sh", [quotePath(state), quote(JSON.stringify(holder)), quote(stealUnless)]);
}

/** Release the lock if this shell holds it. */
export const unlockScript = (state: string): string => shellScript("host/scripts/unlock.sh", [quotePath(state)]);
