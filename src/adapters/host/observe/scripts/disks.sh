#!/bin/sh
# A part of the observation: the free space at paths, where they really are, and which folders on the way to them etcd's
# user may not enter.
#
# Arguments: USER PATH...
# Output: the sections disks, existing and real, with a line for each path, and the section closed
# Exit codes: none; the next part follows

user=$1
shift
newline='
'

# A path that does not exist yet is replaced by its nearest existing ancestor: it will be created on the same disk.
for path; do
  while [ -n "$path" ] && [ ! -e "$path" ]; do
    path=${path%/*}
  done
  shift
  set -- "$@" "${path:-/}"
done

section disks
stat -f -c '%a %S %c %d %f' -- "$@" 2>/dev/null
section existing
printf '%s\n' "$@"
section real
real_paths=$(realpath "$@" 2>/dev/null)
echo "$real_paths"

# Collect these paths and all folders above them, each once. The lists are split at line ends, and hold no patterns.
usual_separators=$IFS
IFS=$newline
set -f
ancestors=$newline
for path in "$@" $real_paths; do
  while [ -n "$path" ]; do
    case $ancestors in
      *"$newline$path$newline"*) break ;;
    esac
    ancestors=$ancestors$path$newline
    path=${path%/*}
  done
done
# shellcheck disable=SC2086 # split into paths on purpose
set -- $ancestors
IFS=$usual_separators
set +f

section closed
# shellcheck disable=SC2012 # only ls shows whether a folder has an access control list
ls -dlL -- "$@" 2>/dev/null | while read -r mode _ owner owning_group rest; do
  case $mode:$owner in
    # The mode does not show what an access control list allows.
    *+:*) continue ;;
    # Everybody may enter.
    d????????[xt]*) continue ;;
    # Its owner may enter.
    d??[xs]*:"$user") continue ;;
    # Its group may enter.
    d?????[xs]*)
      case ${user_groups-} in
        *" $owning_group "*) continue ;;
      esac
      ;;
  esac
  echo "/${rest#* /}"
done
