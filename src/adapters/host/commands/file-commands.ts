/** Scripts that change files. Every replacement renames a complete, verified, synced file from a private folder. */
import { posix } from "node:path";
import { scriptStatus, type Command } from "./command.js";
import { enterFolder, removeLeftovers } from "./enter-folder.js";
import type { HostAction } from "../host.js";
import { quote, quoteAccount, quoteMode, quoteOwnPath, quotePath } from "../quote.js";

type Action<K extends HostAction["do"]> = Extract<HostAction, { do: K }>;

/**
 * Enter a folder, create a private folder with an unpredictable name in it, and enter that. The private folder is
 * removed when the script ends; if the shell is killed, the next command in the same folder removes it.
 * The check after `cd` detects that the owner of the parent folder has swapped names. `..` stays the folder that was
 * entered, since only root can move one of root's folders.
 */
export const stage = (folder: string): string =>
  [
    "set -eu",
    enterFolder,
    `p=${quotePath(folder)}; [ -d "$p" ] || { echo "$p is not a folder" >&2; exit 1; }`,
    'e "$p"',
    removeLeftovers,
    'd=$(mktemp -d ./.quorate-$$-XXXXXXXXXX) || o "$PWD"; cd -P -- "$d"; trap \'cd -P ..; rm -rf -- "$d"\' EXIT',
    '[ "$(stat -c %u:%a .)" = "$u:700" ] || { echo "$d was replaced by another user" >&2; exit 1; }',
  ].join("\n");

/** Only root can set owners. Otherwise files belong to the user who runs quorate. */
export const own = (path: string, { owner, group, mode }: { owner: string; group: string; mode: string }): string =>
  [
    `[ "$u" != 0 ] || chown -- ${quoteAccount(owner)}:${quoteAccount(group)} ${path}`,
    `chmod -- ${quoteMode(mode)} ${path}`,
  ].join("\n");

/**
 * A script line that sets the labels of the host's policy on these paths and everything in them. It does nothing where
 * SELinux is off or its tools are missing. A label that cannot be set does not make the script fail.
 * @param paths already quoted
 */
export const restoreLabels = (...paths: readonly string[]): string =>
  `! selinuxenabled 2>/dev/null || restorecon -R -- ${paths.join(" ")} >/dev/null 2>&1 || :`;

/** The path of this file, relative to the private folder beside it. */
const beside = (path: string): string => `../${nameIn(path)}`;

/** The last name of a path, quoted. Scripts that have entered its folder use it after `./` or `../`. */
const nameIn = (path: string): string => (quotePath(path), quote(posix.basename(path)));

/** `mv -T` replaces a file or a link atomically. A folder in its place is reported with a message of quorate's own. */
const publish = (path: string, from = "new"): string =>
  [
    `t=${beside(path)}`,
    `if [ -d "$t" ] && [ ! -L "$t" ]; then echo ${quote(`${path} is a folder`)} >&2; exit ${scriptStatus.inTheWay}; fi`,
    // mv fails when both names are links to one file, which another member on this machine may have just created.
    `m=$(mv -fT -- ${from} "$t" 2>&1) || [ ${from} -ef "$t" ] || { echo "$m" >&2; exit 1; }`,
  ].join("\n");

/**
 * Write files of one folder and one owner, in order, each by its own rename. Starting the same few programs for each file
 * would take longer than everything else.
 * @param here the host is this machine, so a verified local file is linked or copied instead of sent
 */
export function putFiles(actions: readonly [Action<"put-file">, ...Action<"put-file">[]], here = false): Command {
  const [first] = actions;
  const folder = posix.dirname(first.path);
  const staged = actions.map((action, index) => ({ ...action, name: String(index + 1) }));
  const all = staged.map(({ name }) => name).join(" ");
  const expected = staged.map(({ sha256, name }) => `${digest(sha256)}  ${name}`).join("\n");
  const modes = new Set(actions.map(({ mode }) => mode));
  const withMode = (mode: string): string =>
    staged.flatMap((each) => (each.mode === mode ? [each.name] : [])).join(" ");
  const isLocal = here && first.file !== undefined;
  const script = [
    stage(folder),
    isLocal ? linkOrCopy(first, first.file) : actions.length === 1 ? "cat > 1" : receiveAll,
    // For a binary, which is written alone, openssl is used if possible: it takes a fifth of the time.
    first.file === undefined
      ? `h=$(sha256sum ${all})`
      : 'h=$(openssl dgst -sha256 -r 1 2>/dev/null) || h=$(sha256sum 1); h="${h%% *}  1"',
    `[ "$h" = ${quote(expected)} ] || { echo "received $h" >&2; exit ${scriptStatus.digestMismatch}; }`,
    `[ "$u" != 0 ] || chown -- ${quoteAccount(first.owner)}:${quoteAccount(first.group)} ${all}`,
    ...[...modes].map((mode) => `chmod -- ${quoteMode(mode)} ${withMode(mode)}`),
    `sync -- ${all}${isLocal ? "; fi" : ""}`,
    ...staged.map(({ path, name }) => publish(path, name)),
    restoreLabels(...actions.map(({ path }) => quotePath(path))),
  ];
  const names = actions.map(({ path }) => posix.basename(path));
  return {
    intent: actions.length === 1 ? `write ${first.path}` : `write ${names.join(", ")} in ${folder}`,
    script: script.join("\n"),
    ...(!isLocal && { payload: actions.length === 1 ? first.bytes : () => withSizes(actions) }),
  };
}

/** Begins a condition for all that a link makes unnecessary. A link shares the file's mode and owner, which must fit. */
const linkOrCopy = ({ owner, group, mode }: Action<"put-file">, file: string): string =>
  [
    `f=${quotePath(file)}; g=$(stat -c %U:%G:%a -- "$f")`,
    `w=${quoteAccount(owner)}:${quoteAccount(group)}:${quoteMode(mode).replace(/^0(?=...$)/, "")}`,
    '[ "$u" = 0 ] || { w=${w##*:}; g=${g##*:}; }',
    'if [ "$w" != "$g" ] || ! ln -- "$f" 1 2>/dev/null; then cp --reflink=auto -- "$f" 1',
  ].join("\n");

/** Several files arrive as one payload, which begins with a line of all sizes in bytes. */
const receiveAll = 'read -r sizes; i=0; for n in $sizes; do i=$((i + 1)); head -c "$n" > $i; done';

async function withSizes(actions: readonly Action<"put-file">[]): Promise<Uint8Array> {
  const contents = await Promise.all(actions.map(({ bytes }) => bytes()));
  return Buffer.concat([Buffer.from(`${contents.map(({ length }) => length).join(" ")}\n`), ...contents]);
}

function digest(sha256: string): string {
  if (!/^[0-9a-f]{64}$/.test(sha256)) throw new TypeError(`not a SHA-256: ${sha256}`);
  return sha256;
}

/** Creates the folders in order, then sets owners and modes: until then, only their creator can enter them. */
export function makeDirectories(actions: readonly Action<"make-directory">[]): Command {
  const give = actions.flatMap(({ path, ...ownership }) => [`e ${quotePath(path)}`, own(".", ownership)]);
  const made = actions.map(({ path }) => quotePath(path));
  const script = ["set -eu", enterFolder, ...made.map((path) => `n ${path}`), ...give, restoreLabels(...made)];
  const names = actions.map(({ path }) => path).join(", ");
  return { intent: `make the folder${actions.length > 1 ? "s" : ""} ${names}`, script: script.join("\n") };
}

/** @param known digests, by file name, that were just verified and are not computed again */
export function sealRelease(path: string, known: Readonly<Record<string, string>>): Command {
  const cases = Object.entries(known).map(([name, digest]) => `  ${quote(name)}) h=${quote(digest)};;`);
  const script = [
    stage(path),
    'for f in ../*; do n=${f##*/}; [ -f "$f" ] || continue',
    "  case $n in manifest|*[!A-Za-z0-9._-]*) continue;; esac",
    "  case $n in",
    ...cases,
    '  *) h=$(sha256sum < "$f"); h=${h%% *};;',
    "  esac",
    '  s=$(stat -c "%s %.Y" -- "$f"); echo "$h $s $n"',
    "done > new",
    '[ -s new ] || { echo "$p holds no binaries" >&2; exit 1; }',
    own("new", { owner: "root", group: "root", mode: "0644" }),
    "sync -- new",
    publish(posix.join(path, "manifest")),
    restoreLabels(quotePath(path)),
  ];
  return { intent: `write the manifest of the release in ${path}`, script: script.join("\n") };
}

export function linkTo(action: Action<"link">): Command {
  const script = [stage(posix.dirname(action.path)), `ln -s -- ${quotePath(action.target)} new`, publish(action.path)];
  return { intent: `point ${action.path} at ${action.target}`, script: script.join("\n") };
}

/** Reset owner and mode of an emptied folder that stays, such as a mount point. It then counts as absent. */
const leave = (path: string): string => own(path, { owner: "root", group: "root", mode: "0755" });

/**
 * Does nothing when the old name no longer exists. Never replaces anything. File descriptor 9 holds the folder of the
 * new name. Where a link leads to the data, the content of the linked folder moves to a new folder beside it, and the
 * new name becomes a link too. The linked folder itself stays, so the old link always works: an interrupted move can be
 * repeated, even with another new name.
 */
export function moveAside(action: Action<"move-aside">): Command {
  const [from, to] = [quoteOwnPath(action.path), quoteOwnPath(action.to)];
  const ending = posix.basename(action.to).replace(posix.basename(action.path), "");
  const [old, aside] = [`./${nameIn(action.path)}`, `/proc/self/fd/9/${nameIn(action.to)}`];
  const script = [
    "set -eu",
    enterFolder,
    `i() { echo "$1 exists already" >&2; exit ${scriptStatus.inTheWay}; }`,
    `if [ ! -e ${from} ] && [ ! -L ${from} ]; then exit 0; fi`,
    `s=$(l ${from}) || :; t=$s${quote(ending)}`,
    `if [ -n "$s" ] && [ "$(readlink -- ${to})" = "$t" ]; then :`,
    `elif [ -e ${to} ] || [ -L ${to} ]; then i ${to}`,
    'elif [ -n "$s" ] && [ -e "$t" ] && [ -n "$(ls -A -- "$t")" ]; then i "$t"; fi',
    `e ${quotePath(posix.dirname(action.to))}; exec 9<.`,
    'if [ -n "$s" ]; then',
    '  if [ "$(stat -c %d -- "$s")" != "$(stat -c %d -- "$s/..")" ] ||',
    '    cut -d " " -f 5 /proc/self/mountinfo | grep -qxF -- "$s"; then echo "$s is a mount point" >&2; exit 1; fi',
    `  n "$t"; exec 8<.; [ -L ${aside} ] || ln -s -- "$t" ${aside}`,
    '  e "$s"; if [ -n "$(ls -A)" ]; then',
    '    [ "$u" != 0 ] || chown -- "$(stat -c %u:%g .)" /proc/self/fd/8/.; chmod -- "$(stat -c %a .)" /proc/self/fd/8/.',
    "    find . -mindepth 1 -maxdepth 1 -exec mv -nt /proc/self/fd/8/ -- {} +",
    '    [ -z "$(ls -A)" ] || i "$t"',
    "  fi",
    `  ${leave(".")}; exit 0`,
    "fi",
    `e ${quotePath(posix.dirname(action.path))}`,
    `mv -nT -- ${old} ${aside}`,
    `[ ! -e ${old} ]`,
    restoreLabels(to),
  ];
  return { intent: `move ${action.path} to ${action.to}`, script: script.join("\n") };
}

/** A mount point stays as an empty folder. Other file systems below the path are not entered. */
export function removePath({ path, data = false }: Action<"remove">): Command {
  const name = (quoteOwnPath(path), `./${nameIn(path)}`);
  const folder = quotePath(posix.dirname(path));
  // A bind mount from the same disk is not detected. For data, it is enough that the folder is empty.
  const isMounted = `[ "$(stat -c %d -- ${name})" != "$(stat -c %d .)" ]`;
  const script = [
    `[ -d ${folder} ] || exit 0`,
    enterFolder,
    `e ${folder}`,
    ...(data
      ? [
          `q=$(l ${quotePath(path)}) || :; if [ -n "$q" ]; then`,
          `  set -e; e "$q"; find . -xdev -mindepth 1 -delete; ${leave(".")}; exit 0`,
          "fi",
        ]
      : []),
    `m=$(rm -rf --one-file-system -- ${name} 2>&1) && exit 0`,
    `if [ -d ${name} ] && [ ! -L ${name} ] && c=$(ls -A -- ${name}) && [ -z "$c" ]${data ? "" : ` && ${isMounted}`}; then`,
    `  set -e; ${leave(name)}; exit 0`,
    "fi",
    'echo "$m" >&2; exit 1',
  ];
  return { intent: `remove ${path}`, script: script.join("\n") };
}

/** Enter the folder of a file and set $f to the file in it. As root, links to files follow the same rules. */
const enterFolderOf = (path: string): string =>
  [
    enterFolder,
    `f=${quotePath(path)}; [ "$u" != 0 ] || { w "$f"; f=$q; }`,
    'p=${f%/*}; e "${p:-/}"; f=./${f##*/}; [ "$u" != 0 ] || [ ! -L "$f" ] || x "$f"',
  ].join("\n");

/** If a killed writer left an unfinished line, it is ended first, so that the new text starts on its own line. */
export function appendText(path: string, text: string): Command {
  const script = [
    "set -eu",
    enterFolderOf(path),
    'if [ -s "$f" ] && [ -n "$(tail -c 1 -- "$f")" ]; then echo >> "$f"; fi',
    // When the disk is full, cat reports that; the shell's own printf may only report "I/O error".
    `printf %s ${quote(text)} | cat >> "$f"`,
    'sync -- "$f"',
  ];
  return { intent: `append to ${path}`, script: script.join("\n") };
}

/** Records are never larger than this. */
const mostBytes = 8 << 20;

export function readFile({ path, answer }: Extract<HostAction, { do: "read-file" }>): Command {
  const script = [
    "set -eu",
    `[ -e ${quotePath(path)} ] || exit 0`,
    enterFolderOf(path),
    `[ "$(wc -c < "$f")" -le ${mostBytes} ] || { echo "larger than ${mostBytes} bytes" >&2; exit 1; }`,
    'cat -- "$f"',
  ];
  return { intent: `read ${path}`, script: script.join("\n"), answer };
}
