#!/bin/sh
# The part of the observation that finds what may be left of a member. It changes nothing.
#
# Arguments: UNIT_PATH BINARIES FOLDER...
#   UNIT_PATH  the member's unit or run script
#   BINARIES   the folder of the releases; empty to look only for what was moved aside
#   FOLDER     a folder of the member's data
# Output: sections with one path or process per line
#   moved     folders and drop-ins that were moved aside
#   sealed    releases of any version
#   units     units that name BINARIES, if there is a release
#   programs  processes that run a program from BINARIES, if there is a release
# Exit codes: none; the observation goes on

# print_existing PATH...
print_existing() {
  for leftover in "$@"; do
    if [ -e "$leftover" ] || [ -L "$leftover" ]; then printf '%s\n' "$leftover"; fi
  done
}

# print_units_naming TEXT UNIT_FOLDER
# Searches the folders from which systemd reads units, and UNIT_FOLDER.
print_units_naming() {
  wanted_text=$1
  other_unit_folder=$2
  set --
  for unit_folder in /etc/systemd/system /run/systemd/system /usr/local/lib/systemd/system /usr/lib/systemd/system \
    /lib/systemd/system; do
    set -- "$@" "$unit_folder"/*.service "$unit_folder"/*.service.d/*.conf
    [ "$unit_folder" != "$other_unit_folder" ] || other_unit_folder=
  done
  if [ -n "$other_unit_folder" ]; then
    set -- "$@" "$other_unit_folder"/*.service "$other_unit_folder"/*.service.d/*.conf
  fi
  grep -lsF -e "$wanted_text" -- "$@"
}

unit_path=$1
binaries=$2
shift 2

section moved
for data_folder in "$@"; do
  print_existing "$data_folder".aside-* "$data_folder".removed-* "$data_folder"/member.aside-*
done
print_existing "$unit_path".d/*.before-quorate

has_release=
if [ -n "$binaries" ]; then
  section sealed
  for release in "$binaries"/etcd-v*; do
    if [ -f "$release/manifest" ]; then
      has_release=yes
      printf '%s\n' "$release"
    fi
  done
fi

if [ -n "$has_release" ]; then
  section units
  own_unit_folder=${unit_path%/*}
  print_units_naming "$binaries/" "${own_unit_folder:-/}"
  real_binaries=$(readlink -f -- "$binaries")
  section programs
  # shellcheck disable=SC2010 # one process shows the targets of all links, and quorate checks each line
  ls -l /proc/[0-9]*/exe 2>/dev/null | grep -F -e "-> $real_binaries/"
fi
