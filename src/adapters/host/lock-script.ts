/**
 * The cluster's lock on a host: files `STATE/lock/N`, of which the highest N counts. A shell takes the lock when it
 * creates N+1 with link(2), which succeeds for exactly one of several shells. Lower files are removed only by the shell
 * that created a higher one. A late shell may reuse a removed number, but then it sees the higher file and withdraws,
 * so two shells never both believe that they hold the lock. A file's first line names the holder's shell (process ID,
 * start time, boot ID); when that process ends, the lock is free. To release it, the holder writes "free" there.
 */
import { enterFolder, removeLeftovers } from "./commands/enter-folder.js";
import { quote, quotePath } from "./quote.js";
import type { LockHolder } from "./host.js";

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
  const folder = quotePath(state);
  return [
    "set -u",
    enterFolder,
    `n ${folder}/lock`,
    removeLeftovers,
    'read -r l <"/proc/$$/stat"; set -- ${l##*) }; s=${20}; v=$4; read -r b </proc/sys/kernel/random/boot_id',
    `t=$(mktemp ./.quorate-$$-XXXXXXXXXX) || o "$PWD"; trap 'rm -f -- "$t"' EXIT`,
    `printf "%s %s %s\\n%s\\n" "$$" "$s" "$b" ${quote(JSON.stringify(holder))} >"$t" || exit 1; chmod 0644 "$t"`,
    "for w in 1 2 3 4 5 6 7 8; do",
    find("."),
    '  if [ "$a" = alive ]; then',
    '    [ "$h" = "$$" ] && { echo ours; exit 0; }',
    steal ? `    ! grep -qF -- ${quote(`"run":${JSON.stringify(holder.run)}`)} ./$n || ${held}\n${endSession}` : held,
    "  fi",
    `  if ln -- "$t" ./$((n + 1)) 2>/dev/null; then`,
    `    m=$((n + 1)); for f in ./[0-9]*; do [ "\${f##*/}" -le "$m" ] || { rm -f -- ./$m; continue 2; }; done`,
    `    for f in ./[0-9]*; do [ "\${f##*/}" -ge "$m" ] || rm -f -- "$f"; done; echo ours; exit 0`,
    "  fi",
    "done; echo 'other runs took the lock during all 8 attempts' >&2; exit 1",
  ].join("\n");
}

const held = "{ echo held; tail -n +2 -- ./$n | head -c 8192; exit 0; }";

/** SIGKILL to every process of the holder's session ($e) until none is left. Each connection has its own session. */
const endSession = [
  '    [ "$e" != "$v" ] || { echo "the holder of the lock runs in the same session as this command" >&2; exit 1; }',
  "    for y in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20; do z=",
  '      for f in /proc/[0-9]*/stat; do l=; { read -r l <"$f"; } 2>/dev/null; set -- ${l##*) }',
  '        [ "${4-}" = "$e" ] && [ "$1" != Z ] && { f=${f#/proc/}; kill -KILL "${f%/stat}" 2>/dev/null; z=1; }; done',
  '      [ -n "$z" ] || break; sleep 0.1; done',
  '    [ -z "$z" ] || { echo "processes of the lock holder survive SIGKILL" >&2; exit 1; }',
].join("\n");

/** Release the lock if this shell holds it. Does nothing when the folder no longer exists. */
export function unlockScript(state: string): string {
  const folder = quotePath(state);
  return [
    find(`${folder}/lock`),
    '[ "$a" = alive ] && [ "$h" = "$$" ] || exit 0',
    enterFolder,
    `k=$n; e ${folder}/lock; t=$(mktemp ./.quorate-$$-XXXXXXXXXX) || o "$PWD"; echo free >"$t"; mv -fT -- "$t" ./$k`,
  ].join("\n");
}
