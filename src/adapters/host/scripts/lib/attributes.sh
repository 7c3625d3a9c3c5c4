# shellcheck shell=sh
# Functions that set owners, modes and SELinux labels. Only root can set owners. Otherwise files belong to the user who
# runs quorate.

. ./user.sh

# set_owner OWNER:GROUP PATH...
set_owner() {
  if is_root; then chown -- "$@"; fi
}

# set_owner_and_mode OWNER:GROUP MODE PATH
set_owner_and_mode() {
  set_owner "$1" "$3"
  chmod -- "$2" "$3"
}

# reset_emptied_folder FOLDER
# For an emptied folder that stays, such as a mount point. With this owner and mode, it counts as absent.
reset_emptied_folder() {
  set_owner_and_mode root:root 0755 "$1"
}

# restore_labels PATH...
# Sets the labels of the host's policy on these paths and everything in them. Does nothing where SELinux is off or its
# tools are missing. A label that cannot be set does not make the script fail.
restore_labels() {
  if selinuxenabled 2>/dev/null; then restorecon -R -- "$@" >/dev/null 2>&1 || :; fi
}
