/**
 * Shell functions to enter a folder safely. Every script enters the folder that it changes and then works on `./NAME`
 * in it. As root, a script follows a link only when root owns the link and only root can write to the folder that
 * contains it and to the folders above. Afterwards the path of the folder that was really entered is compared, which
 * detects a link that was replaced in between.
 */
import { scriptStatus } from "./command.js";
import { protectedFolders } from "../quote.js";

/**
 * - `x PATH`: exit because PATH is a link that must not be followed.
 * - `o FOLDER`: exit because FOLDER cannot be changed; print its owner when permissions are the reason.
 * - `v FOLDER`: succeed when only root can change the entries of FOLDER. Only folders above it may be sticky.
 * - `w PATH`: set $q to PATH with all links resolved. Only links that root alone can change are followed.
 * - `e FOLDER`: enter FOLDER.
 * - `n FOLDER`: create FOLDER if it is missing, with mode 0700 (0755 for the folders above it), and enter it.
 * - `l FOLDER`: print the folder that a link in place of a data folder leads to; print nothing when FOLDER is no link
 *   or must not be followed.
 */
export const enterFolder = [
  `x() { echo "$1 is a link that a user other than root could have created" >&2; exit ${scriptStatus.link}; }`,
  'o() { [ ! -d "$1" ] || { [ -w "$1" ] && [ -x "$1" ]; } || {',
  `  echo "$1 belongs to the user ID $(stat -c '%u, with mode %a' -- "$1")" >&2; exit ${scriptStatus.denied}; }; exit 1; }`,
  'v() { y=$1; while :; do case $(stat -c %u:%A -- "${y:-/}") in 0:?????-??-*) ;; 0:d*t) [ "$y" != "$1" ] || return 1;; *) return 1;; esac',
  '  [ -n "$y" ] || return 0; y=${y%/*}; done; }',
  'w() { q=; r=$1/; while [ -n "$r" ]; do c=${r%%/*}; r=${r#*/}',
  '  case $c in ""|.) continue;; ..) q=${q%/*}; continue;; esac',
  '  if [ ! -L "$q/$c" ]; then q=$q/$c; continue; fi',
  '  v "$q" && [ "$(stat -c %u -- "$q/$c")" = 0 ] || x "$q/$c"',
  '  c=$(readlink -- "$q/$c"); case $c in /*) q=;; esac; r=$c/$r; done; }',
  'e() { cd -P -- "$1" || o "$1"; [ "$u" = 0 ] && [ "$PWD" != "$1" ] || return 0',
  '  w "$1"; cd -P -- "${q:-/}" || exit 1; [ "$PWD" = "${q:-/}" ] || x "$1"; }',
  'n() { a=$1; while [ ! -d "${a:-/}" ]; do a=${a%/*}; done; e "${a:-/}"; r=${1#"$a"}',
  '  while [ -n "$r" ]; do r=${r#/}; c=${r%%/*}; r=${r#"$c"}; q=${PWD%/}/$c; [ ! -L "./$c" ] || x "$q"',
  '  [ -d "./$c" ] || (case $r in "") umask 077;; *) umask 022;; esac; mkdir -p -- "./$c") || o "$PWD"; cd -P -- "./$c" || exit 1; [ "$PWD" = "$q" ] || x "$q"; done; }',
  'l() ( exec 2>/dev/null; [ -L "$1" ] && [ -d "$1" ] || exit 0; if [ "$u" = 0 ]; then w "$1"; else q=$(readlink -f -- "$1"); fi',
  `  case $q in ""|${[...protectedFolders].join("|")}) ;; *) echo "$q";; esac )`,
].join("\n");

/**
 * Remove from the current folder what killed scripts left: their process has ended, or the files are older than a day
 * (the process ID may have been reused).
 */
export const removeLeftovers = [
  'for x in ./.quorate-*; do y=${x##*/.quorate-}; y=${y%%-*}; case $y in ""|*[!0-9]*) continue;; esac',
  '  [ -d "/proc/$y" ] && [ -z "$(find "$x" -prune -mtime +0 2>/dev/null)" ] || rm -rf -- "$x"',
  "done",
].join("\n");
