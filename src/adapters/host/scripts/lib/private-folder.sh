# shellcheck shell=sh
# Functions that replace a file as a whole: it is completed, verified and synced in a private folder beside its place,
# and then renamed. They need `set -e`.

. ./enter-folder.sh
. ./leftovers.sh

# enter_private_folder_in FOLDER
# Enters FOLDER, creates a private folder with an unpredictable name in it, and enters that. The private folder is
# removed when the script ends; if the shell is killed, the next script in the same folder removes it.
# `..` stays the folder that was entered, since only root can move one of root's folders.
enter_private_folder_in() {
  [ -d "$1" ] || fail "$1 is not a directory"
  enter_folder "$1"
  remove_leftovers
  private_folder=$(mktemp -d "./.quorate-$$-XXXXXXXXXX") || fail_in_folder "$PWD"
  cd -P -- "$private_folder" || exit
  trap 'cd -P ..; rm -rf -- "$private_folder"' EXIT
  # This detects that the owner of FOLDER has swapped names before the `cd`. The set-group-ID bit is inherited.
  case $(stat -c %u:%a .) in
    "$user_id:700" | "$user_id:2700") ;;
    *) fail "$private_folder was replaced by another user" ;;
  esac
}

# enter_private_folder_beside PATH
enter_private_folder_beside() {
  parent_folder=${1%/*}
  enter_private_folder_in "${parent_folder:-/}"
}

# publish NAME PATH
# Renames NAME in the private folder to PATH, which lies beside that folder. `mv -T` replaces a file or a link
# atomically. Exits with 82 when PATH is a folder.
publish() {
  published=../${2##*/}
  if [ -d "$published" ] && [ ! -L "$published" ]; then fail_in_the_way "$2 is a directory"; fi
  # mv fails when both names are links to one file, which another member on this machine may have just created.
  # shellcheck disable=SC3013 # dash, bash and BusyBox have -ef
  complaint=$(mv -fT -- "$1" "$published" 2>&1) || [ "$1" -ef "$published" ] || fail "$complaint"
}
