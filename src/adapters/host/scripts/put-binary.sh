#!/bin/sh
# Writes one large file, such as etcd.
#
# Arguments: PATH OWNER:GROUP MODE SHA256 SOURCE [copy]
#   SOURCE  a verified file on this machine, which is linked or copied; empty to read the input
#   copy    SOURCE is somebody else's, who may write to it: it is never linked
# Input: the content, unless SOURCE is given
# Output: none
# Exit codes: 0 it is in place; 81 wrong content; 82 PATH is a folder;
#   84 untrusted link; 85 no permission; otherwise that of what failed

set -eu
. ./lib/private-folder.sh
. ./lib/attributes.sh

path=$1
ownership=$2
mode=$3
sha256=$4
source=$5
how=${6-}

complete_file() {
  # openssl takes a fifth of the time.
  received=$(openssl dgst -sha256 -r 1 2>/dev/null) || received=$(sha256sum 1)
  received=${received%% *}
  [ "$received" = "$sha256" ] || fail_digest_mismatch "$received  1"
  set_owner_and_mode "$ownership" "$mode" 1
  sync -- 1
}

# A hard link shares the owner and mode of the source, so they must fit.
link_or_copy_source() {
  found=$(stat -c %U:%G:%a -- "$source")
  case $mode in
    0???) wanted=$ownership:${mode#0} ;;
    *) wanted=$ownership:$mode ;;
  esac
  if ! is_root; then
    wanted=${wanted##*:}
    found=${found##*:}
  fi
  if [ "$how" = copy ] || [ "$wanted" != "$found" ] || ! ln -- "$source" 1 2>/dev/null; then
    cp --reflink=auto -- "$source" 1
    complete_file
  fi
}

enter_private_folder_beside "$path"
if [ -n "$source" ]; then
  link_or_copy_source
else
  cat >./1
  complete_file
fi
publish 1 "$path"
restore_labels "$path"
