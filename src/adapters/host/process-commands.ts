/**
 * Scripts that start and stop a local member, which is a plain process. A process is identified by its ID, its start
 * time and the boot ID. It writes these to `STATE/etcd.pid` before it becomes etcd, so a started member is always
 * recorded, even when quorate or its shell is killed.
 */
import type { Command } from "./commands/command.js";
import { quote, quotePath } from "./quote.js";

/**
 * Shell function `m`: succeeds when the recorded process is running. It sets $x to the process ID ("" without a
 * record), $b to the current boot ID and $z to the recorded one.
 */
export const memberLives = (state: string): string =>
  [
    `m() { x=; y=; z=; b=; l=; { read -r x y z <${quotePath(state)}/etcd.pid; } 2>/dev/null`,
    '[ -n "$x" ] || return 1; { read -r b </proc/sys/kernel/random/boot_id; } 2>/dev/null; { read -r l <"/proc/$x/stat"; } 2>/dev/null',
    'set -- ${l##*) }; [ "${20-}" = "$y" ] && [ "${1:-Z}" != Z ] && [ "$b" = "$z" ]; }',
  ].join("\n");

/** Runs in its own session, without quorate's environment. $1 is the run script, $2 the state folder. */
const becomeMember = [
  "set -e; f=$1; s=$2; read -r b </proc/sys/kernel/random/boot_id; read -r l </proc/$$/stat; set -- ${l##*) }",
  'printf "%s %s %s\\n" $$ "${20}" "$b" >"$s/etcd.pid.new"; mv -fT -- "$s/etcd.pid.new" "$s/etcd.pid"; echo $$',
  'exec >>"$s/etcd.log" 2>&1 </dev/null; exec "$f"',
].join("\n");

/** Returns as soon as the process exists, long before the member serves requests. Does nothing when the member runs. */
export function startProcess(script: string, state: string): Command {
  const folder = quotePath(state);
  const lines = [
    "set -u",
    memberLives(state),
    "if m; then exit 0; fi",
    `[ -d ${folder} ] || mkdir -p -m 0700 -- ${folder} || exit 1`,
    // The command substitution ends when the process redirects its output to the log.
    `p=$(setsid --fork env -i PATH=/usr/local/bin:/usr/bin:/bin sh -c ${quote(becomeMember)} sh ${quotePath(script)} ${folder})`,
    '[ -n "$p" ] || { echo "the process could not be started" >&2; exit 1; }',
  ];
  return { intent: `start ${script}`, script: lines.join("\n") };
}

/** SIGTERM, and SIGKILL when the grace time is over. */
export function stopProcess(script: string, state: string, graceSeconds: number): Command {
  const wait = (seconds: number): string =>
    `n=${Math.max(1, Math.ceil(seconds * 20))}; while [ $n -gt 0 ] && m; do n=$((n - 1)); sleep 0.05; done`;
  const lines = [
    "set -u",
    memberLives(state),
    `if m; then kill -TERM "$x" 2>/dev/null; ${wait(graceSeconds)}; fi`,
    `if m; then kill -KILL "$x" 2>/dev/null; ${wait(10)}; fi`,
    'if m; then echo "process $x survives SIGKILL" >&2; exit 1; fi',
    `rm -f -- ${quotePath(state)}/etcd.pid`,
  ];
  return { intent: `stop ${script}`, script: lines.join("\n"), timeoutMs: (graceSeconds + 60) * 1_000 };
}
