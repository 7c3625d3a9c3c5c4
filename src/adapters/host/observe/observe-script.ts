/**
 * One script that answers a whole HostQuestion and changes nothing. It starts few processes, since each takes about a
 * millisecond, and needs only standard tools, /proc and systemctl. Its output has sections that begin with a line
 * `@NONCE KEY INDEX`. File contents are printed unchanged: nobody who writes a file can know the nonce.
 */
import { posix } from "node:path";
import { enterFolder } from "../commands/enter-folder.js";
import { markerPath, type HostQuestion } from "../host.js";
import { lockSight } from "../lock-script.js";
import { claimsScript } from "./observe-claims.js";
import { foreignStartScript } from "../supervisors/systemd/foreign-start.js";
import { inputLogScript } from "./observe-input-log.js";
import { leftoversScript } from "./observe-leftovers.js";
import { processesScript, withConfigurationFile } from "./observe-other-etcds.js";
import { streamsScript } from "./observe-streams.js";
import { memberLives } from "../process-commands.js";
import { quoteAccount, quotePath, quoteUnit } from "../quote.js";

/** Maximum size of a text in bytes; the rest is cut off. */
export const textLimit = 262_144;

/** Log lines to read of a process that ended. After etcd's message, Go may print a stack trace of 30 lines. */
const lastWords = 60;

/** Paths whose disk is observed, in the order of the section "disks". */
export const diskPaths = ({ data, wal = data, state, stats, releases }: HostQuestion): string[] => [
  ...new Set([data, wal, state, ...stats, ...releases]),
];

/** Paths whose kind, mode and owner are observed, in the order of their indexes in the output. */
export const statPaths = ({ stats, service }: HostQuestion): string[] => [...new Set([...stats, service.unitPath])];

/** @param nonce a new random value for every observation */
export function observeScript(question: HostQuestion, nonce: string): string {
  return [
    `s() { echo; echo "@${nonce} $*"; }`,
    withConfigurationFile,
    ...systemPart(question),
    ...kernelPart(nonce),
    ...pathPart(question, nonce),
    ...diskPart(question),
    ...(question.service.kind === "systemd" ? systemdPart(question) : processPart(question)),
    ...streamsScript(question),
    ...foreignStartScript(question),
    ...claimsScript(question),
    ...dataPart(question),
    ...leftoversScript(question),
    ...portPart(question.ports),
    ...processesScript(question),
    ...lockSight(question.state),
    'echo; echo "@' + nonce + ' clock $(date +%s%N)"',
    "exit 0",
  ].join("\n");
}

function systemPart({ user, group = user }: HostQuestion): string[] {
  return [
    "s system; { read -r x </etc/machine-id; } 2>/dev/null; { read -r y </proc/sys/kernel/random/boot_id; } 2>/dev/null",
    "read -r z x2 z </proc/meminfo",
    'echo "arch $(uname -m)"; echo "machine $x"; echo "boot $y"; echo "uid $u"; echo "memory $x2"',
    "command -v openssl >/dev/null 2>&1 && echo openssl yes",
    ...inputLogScript,
    // With a group that has no name, `id` fails after it has printed the others.
    `groups=$(id -Gn -- ${quoteAccount(user)} 2>/dev/null); [ -z "$groups" ] || echo user yes; groups=" $groups "${quoteAccount(group)}" "`,
    // The name of systemd's library contains the version. systemctl is the fallback, since it costs a process.
    "if [ -d /run/systemd/system ]; then v=",
    "  for f in /usr/lib/systemd/libsystemd-shared-*.so /usr/lib/*/systemd/libsystemd-shared-*.so /lib/systemd/libsystemd-shared-*.so",
    '  do [ -e "$f" ] && v=${f##*-shared-}; done',
    '  if [ -n "$v" ]; then echo "systemd $v"; else echo "systemd $(systemctl --version)"; fi',
    "fi",
  ];
}

/**
 * Prints each file that exists, after a section line. One `head` process prints up to seven files: the section lines
 * are here-documents on the file descriptors 3 to 9, which `head` reads like files.
 */
function textPart(files: readonly (readonly [section: string, path: string])[], nonce: string): string[] {
  const batches = Array.from({ length: Math.ceil(files.length / 7) }, (_, index) =>
    files.slice(index * 7, index * 7 + 7).map(([section, path], at) => ({ section, path, fd: at + 3 })),
  );
  return batches.flatMap((batch) => [
    "set --",
    ...batch.map(
      ({ path, fd }) =>
        `if [ -f ${quotePath(path)} ] && [ -r ${quotePath(path)} ]; then set -- "$@" /proc/self/fd/${fd} ${quotePath(path)}; fi`,
    ),
    `[ $# = 0 ] || head -q -c ${textLimit} -- "$@" ${batch.map(({ fd }) => `${fd}<<'${nonce}${fd}'`).join(" ")}`,
    ...batch.flatMap(({ section, fd }) => ["", `@${nonce} ${section}`, `${nonce}${fd}`]),
  ]);
}

const kernelPart = (nonce: string): string[] => [
  `s net; head -q -c 1048576 /proc/net/fib_trie /proc/net/if_inet6 /proc/self/fd/3 /proc/self/mounts 2>/dev/null 3<<'${nonce}3'`,
  ...["", `@${nonce} mounts`, `${nonce}3`],
];

function pathPart(question: HostQuestion, nonce: string): string[] {
  const { texts, digests, releases, state, folders = [], binaries } = question;
  const stats = statPaths(question);
  const places = [...folders, ...(binaries === undefined ? [] : [binaries])].map(quotePath);
  const links = stats.map(
    (path, index) => `[ -L ${quotePath(path)} ] && { s link ${index}; readlink -- ${quotePath(path)}; }`,
  );
  return [
    'd() { if [ -f "$2" ] && [ -r "$2" ]; then s digest "$1"; sha256sum <"$2"; fi; }',
    'r() { [ -f "$2/manifest" ] || return 0; s files "$1"; (cd -- "$2" && stat -c "%s %.Y %a %n" -- *) 2>/dev/null; }',
    ...textPart(
      [
        ["mark 0", markerPath(state)],
        ...texts.map((path, index) => [`text ${index}`, path] as const),
        ...releases.map((path, index) => [`manifest ${index}`, posix.join(path, "manifest")] as const),
      ],
      nonce,
    ),
    ...digests.map((path, index) => `d ${index} ${quotePath(path)}`),
    ...releases.map((path, index) => `r ${index} ${quotePath(path)}`),
    `s stats; stat -c "%f:%s:%U:%G:%n" -- ${stats.map(quotePath).join(" ")} 2>/dev/null`,
    `for p in ${places.join(" ")}; do [ ! -L "$p" ] || (${enterFolder}`,
    '  [ -z "$(l "$p")" ] || stat -L -c "%f:%s:%U:%G:%n" -- "$p"); done',
    ...links,
  ];
}

/** A path that does not exist yet is replaced by its nearest existing ancestor: it will be created on the same disk. */
function diskPart(question: HostQuestion): string[] {
  return [
    'a() { while [ -n "$p" ] && [ ! -e "$p" ]; do p=${p%/*}; done; p=${p:-/}; }',
    "set --",
    ...diskPaths(question).map((path) => `p=${quotePath(path)}; a; set -- "$@" "$p"`),
    's disks; stat -f -c "%a %S %c %d" -- "$@" 2>/dev/null',
    's real; z=$(readlink -f -- "$@" 2>/dev/null); echo "$z"; k="\n"; o=$IFS; IFS="\n"; set -f',
    'for p in "$@" $z; do while [ -n "$p" ]; do case $k in *"\n$p\n"*) break;; esac; k="$k$p\n"; p=${p%/*}; done; done; set -- $k; IFS=$o; set +f',
    // Modes do not show what an access control list (`+`) allows.
    's closed; ls -dlL -- "$@" 2>/dev/null | while read -r m n o g z; do case $m:$o in',
    `  *+:*|d????????[xt]*|d??[xs]*:${quoteAccount(question.user)}) continue;; d?????[xs]*) case $groups in *" $g "*) continue;; esac;; esac; echo "/\${z#* /}"; done`,
  ];
}

/** Describes the process with ID $x. Of its environment, only QUORATE_CONFIG and the names of proxies are printed. */
const processSight = ({ data, wal = posix.join(data, "member", "wal") }: HostQuestion): string =>
  [
    's process; echo "pid $x"; e=$(readlink "/proc/$x/exe") && echo "exe $e"',
    'tr "\\000" "\\n" <"/proc/$x/environ" | { k=; m=; while read -r l; do case $l in QUORATE_CONFIG=*) k=1; echo "config ${l#*=}";; [Hh][Tt][Tt][Pp]*_[Pp][Rr][Oo][Xx][Yy]=?*) m="$m ${l%%=*}";; esac; done',
    '  [ -n "$m" ] && echo "proxies$m"',
    // Without QUORATE_CONFIG, quorate did not start the process: a digest identifies its configuration.
    '  [ -n "$k" ] || echo "print $({ cat "/proc/$x/cmdline"; tr "\\000" "\\n" <"/proc/$x/environ" | grep "^ETCD_" | LC_ALL=C sort; q "$x" cat; } | sha256sum)"; }',
    // Open files show which folders it uses, whatever names them: a flag, a variable, a file, a link or a former mount.
    'h=$(ls -l "/proc/$x/fd"); echo "$h" | sed -nE "s,.* ([0-9]+) -> (/.*(/member/snap/db|\\.wal))$,\\1 \\2,p" | while read -r i f; do',
    `  case $f in *.wal) k="log \${f%/*}"; c=${quotePath(wal)}/\${f##*/};; *) k="data \${f%/member/*}"; c=${quotePath(data)}/member/snap/db;; esac`,
    '  [ "/proc/$x/fd/$i" -ef "$c" ] || [ "$(readlink "/proc/$x/fd/$i")" != "$f" ] || echo "$k"; done',
  ].join("\n");

function systemdPart(question: HostQuestion): string[] {
  const { service, log = false } = question;
  const name = quoteUnit(service.unit);
  const properties =
    "InvocationID,LoadState,ActiveState,SubState,UnitFileState,MainPID,NeedDaemonReload,NRestarts,ExecMainStatus,Result,DropInPaths";
  return [
    "if [ -d /run/systemd/system ]; then",
    `y=$(systemctl show --property=${properties} -- ${name}); s unit; echo "$y"`,
    "x=; case $y in *MainPID=[1-9]*) x=${y#*MainPID=}; x=${x%%[!0-9]*};; esac",
    `{ if [ -n "$x" ]; then ${processSight(question)}; fi; } 2>/dev/null`,
    // Only the log of the last start is read: earlier output does not describe this start.
    "i=; case $y in *InvocationID=[0-9a-f]*) i=${y#*InvocationID=}; i=${i%%[!0-9a-f]*};; esac",
    `j() { s log; if [ -n "$i" ]; then set -- _SYSTEMD_INVOCATION_ID=$i + INVOCATION_ID=$i; else set -- -u ${name}; fi`,
    `  journalctl --quiet --no-pager -o cat -n ${log ? 200 : lastWords} "$@" 2>&1; }`,
    ...(log
      ? ["j; fi"]
      : [
          "case $y in *ActiveState=failed*|*SubState=auto-restart*|*NRestarts=[1-9]*)",
          "  case $y in *ActiveState=active*) ;; *) j;; esac;;",
          "esac; fi",
        ]),
  ];
}

/** The member is a plain process. If it ended since this boot without being stopped by quorate, it has failed. */
function processPart(question: HostQuestion): string[] {
  const { state, log = false } = question;
  const tail = (lines: number, bytes: number): string =>
    `s log; tail -n ${lines} -- ${quotePath(state)}/etcd.log 2>/dev/null | tail -c ${bytes}`;
  return [
    memberLives(state),
    `if m; then s run alive; { ${processSight(question)}; } 2>/dev/null${log ? `; ${tail(200, 65_536)}` : ""}`,
    `elif [ -n "$x" ] && [ "$b" = "$z" ]; then x=; s run dead; ${tail(lastWords, 16_384)}`,
    "else x=; fi",
  ];
}

function dataPart({ data, wal }: HostQuestion): string[] {
  const folder = quotePath(data);
  const log = quotePath(wal ?? posix.join(data, "member", "wal"));
  const look = (key: string, path: string): string =>
    `if [ -d ${path} ]; then s ${key} folder; ls -A -- ${path} 2>&1 | head -n 20; elif [ -e ${path} ] || [ -L ${path} ]; then s ${key} other; fi`;
  return [
    `n=; for f in ${log}/*.wal; do [ -f "$f" ] && n=$f; done`,
    `if [ -n "$n" ]; then s owners; stat -L -c %U -- ${folder}/member "$n" 2>/dev/null; s wal; head -c 512 -- "$n"; fi`,
    `for f in ${folder} ${folder}/member ${log} "$n" ${folder}/member/snap ${folder}/member/snap/db; do`,
    '  if [ -e "$f" ] && ! [ -r "$f" ]; then s denied; echo "$f"; break; fi; done',
    look("data", folder),
    ...(wal === undefined ? [] : [look("waldir", log)]),
  ];
}

/**
 * Listening sockets come first in /proc/net/tcp, so its beginning is enough. To find a socket's owner, the open files
 * of processes are read: first those of the service ($x), and those of all processes only for other sockets.
 */
function portPart(ports: readonly number[]): string[] {
  if (ports.length === 0) return [];
  const hex = ports.map((port) => `*:${port.toString(16).toUpperCase().padStart(4, "0")}" "*:0000" 0A "*`).join("|");
  return [
    "l=$(head -q -c 65536 /proc/net/tcp /proc/net/tcp6 2>/dev/null); i=; set -f; o=$IFS; IFS='\n'",
    `s listeners; for y in $l; do case $y in ${hex}) echo "$y"; IFS=$o; set -- $y; IFS='\n'; i="$i \${10}";; esac; done; IFS=$o`,
    'w() { for y in $i; do case $1 in *"socket:[$y]"*) { read -r c <"/proc/$2/comm"; } 2>/dev/null && s owner "$y" "$2" "$c"; k="$k $y ";; esac; done; }',
    'k=; if [ -n "$i" ] && [ -n "$x" ]; then w "$h" "$x"; fi',
    'z=; for y in $i; do case $k in *" $y "*) ;; *) z="$z $y";; esac; done; i=$z; set +f',
    'if [ -n "$i" ]; then for f in /proc/[0-9]*; do w "$(ls -l "$f/fd" 2>/dev/null)" "${f#/proc/}"; done; fi',
  ];
}
