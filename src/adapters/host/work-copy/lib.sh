# shellcheck shell=sh
# Functions for a work copy: a directory of this user, whose new/member/snap/db is a copy of a member's database.

. ../scripts/lib/enter-folder.sh

# enter_work_copy DIRECTORY
# etcd's user may own the directory above it, and so could put one of its own in its place.
enter_work_copy() {
  enter_folder "$1"
  [ "$(stat -c %u .)" = "$user_id" ] || fail_untrusted_link "$PWD"
}

# open_etcd VERSION ARCH PROGRAMS
# Opens, as file descriptor 7, the first of the PROGRAMS (one on each line) that is this version of etcd. It must be a
# file that only root or this user can change, since it runs as this user. Fails when there is none.
open_etcd() {
  programs_left="$3
"
  while [ -n "$programs_left" ]; do
    program=${programs_left%%"
"*}
    programs_left=${programs_left#*"
"}
    if [ -f "$program" ] && [ -r "$program" ]; then
      exec 7<"$program"
      if is_trusted_etcd "$1" "$2"; then return 0; fi
    fi
  done
  return 1
}

is_trusted_etcd() {
  case $(basename -- "$(readlink /proc/self/fd/7)") in
    etcd*) ;;
    *) return 1 ;;
  esac
  case $(stat -L -c %u:%A /proc/self/fd/7) in
    0:-????-??-? | "$user_id":-????-??-?) ;;
    *) return 1 ;;
  esac
  [ "$(env -i "ETCD_UNSUPPORTED_ARCH=$2" /proc/self/fd/7 --version 2>/dev/null | head -n 1)" = "etcd Version: $1" ]
}
