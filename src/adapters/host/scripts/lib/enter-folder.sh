# shellcheck shell=sh
# Functions that enter a folder safely. Every script enters the folder that it changes and then works on ./NAME in it.
#
# As root, a link is followed only when root owns it, and only root can write to the folder that contains it and to the
# folders above. Afterwards the path of the folder that was really entered is compared, which detects a link that was
# replaced in between.
#
# All paths are absolute. A function that fails ends the script: with 84 for a link that must not be followed, with 85
# for missing permissions, and otherwise with 1.

. ./fail.sh
. ./user.sh

# only_root_can_change FOLDER
# Succeeds when only root can change the entries of FOLDER. Only the folders above it may be sticky. "" stands for /.
only_root_can_change() {
  checked_folder=$1
  while :; do
    case $(stat -c %u:%A -- "${checked_folder:-/}") in
      # It is root's, and neither its group nor others can write to it.
      0:?????-??-*) ;;
      # It is root's and sticky, like /tmp.
      0:d*t) [ "$checked_folder" != "$1" ] || return 1 ;;
      *) return 1 ;;
    esac
    [ -n "$checked_folder" ] || return 0
    checked_folder=${checked_folder%/*}
  done
}

# resolve_trusted_links PATH
# Sets $resolved to PATH with all links resolved, or to "" for /. Follows only links that root alone can change.
resolve_trusted_links() {
  resolved=
  unresolved=$1/
  while [ -n "$unresolved" ]; do
    component=${unresolved%%/*}
    unresolved=${unresolved#*/}
    case $component in
      "" | .) continue ;;
      ..)
        resolved=${resolved%/*}
        continue
        ;;
    esac
    if [ ! -L "$resolved/$component" ]; then
      resolved=$resolved/$component
      continue
    fi
    only_root_can_change "$resolved" || fail_untrusted_link "$resolved/$component"
    [ "$(stat -c %u -- "$resolved/$component")" = 0 ] || fail_untrusted_link "$resolved/$component"
    link_target=$(readlink -- "$resolved/$component")
    case $link_target in
      /*) resolved= ;;
    esac
    unresolved=$link_target/$unresolved
  done
}

# enter_folder FOLDER
enter_folder() {
  cd -P -- "$1" || fail_in_folder "$1"
  is_root || return 0
  # After `cd -P`, $PWD contains no links. If it is the path that was asked for, none was followed.
  [ "$PWD" != "$1" ] || return 0
  resolve_trusted_links "$1"
  cd -P -- "${resolved:-/}" || exit 1
  [ "$PWD" = "${resolved:-/}" ] || fail_untrusted_link "$1"
}

# enter_parent PATH
enter_parent() {
  parent_folder=${1%/*}
  enter_folder "${parent_folder:-/}"
}

# create_and_enter_folder FOLDER [UMASK]
# Creates FOLDER if it is missing, by default with mode 0700, and the folders above it with mode 0755.
create_and_enter_folder() {
  existing_part=$1
  while [ ! -d "${existing_part:-/}" ]; do
    existing_part=${existing_part%/*}
  done
  enter_folder "${existing_part:-/}"
  missing_part=${1#"$existing_part"}
  while [ -n "$missing_part" ]; do
    missing_part=${missing_part#/}
    component=${missing_part%%/*}
    missing_part=${missing_part#"$component"}
    expected_folder=${PWD%/}/$component
    [ ! -L "./$component" ] || fail_untrusted_link "$expected_folder"
    [ -d "./$component" ] || (
      if [ -z "$missing_part" ]; then umask "${2:-077}"; else umask 022; fi
      mkdir -p -- "./$component"
    ) || fail_in_folder "$PWD"
    cd -P -- "./$component" || exit 1
    [ "$PWD" = "$expected_folder" ] || fail_untrusted_link "$expected_folder"
  done
}

# create_and_enter_own_folder FOLDER
# Also requires that the folder is this user's: etcd's user may own the folder above it, and could put links into one
# of its own.
create_and_enter_own_folder() {
  create_and_enter_folder "$1"
  [ "$(stat -c %u .)" = "$user_id" ] || fail_untrusted_link "$PWD"
}

# follow_to_file FILE
# Enters the folder of FILE and sets $entered_file to ./NAME. As root, a link to a file follows the same rules.
follow_to_file() {
  entered_file=$1
  if is_root; then
    resolve_trusted_links "$1"
    entered_file=$resolved
  fi
  enter_parent "$entered_file"
  entered_file=./${entered_file##*/}
  if is_root && [ -L "$entered_file" ]; then fail_untrusted_link "$entered_file"; fi
}

# print_linked_folder PATH PROTECTED_FOLDERS
# Prints the folder that a link in place of a data folder leads to. Prints nothing when PATH is no link, must not be
# followed, or leads to one of PROTECTED_FOLDERS, which are separated by spaces. It runs in a subshell, so it never ends
# the script.
print_linked_folder() (
  exec 2>/dev/null
  [ -L "$1" ] || exit 0
  [ -d "$1" ] || exit 0
  if is_root; then resolve_trusted_links "$1"; else resolved=$(readlink -f -- "$1"); fi
  [ -n "$resolved" ] || exit 0
  for protected_folder in $2; do
    [ "$resolved" != "$protected_folder" ] || exit 0
  done
  printf '%s\n' "$resolved"
)
