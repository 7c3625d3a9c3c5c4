#!/bin/sh
# A part of the observation: all processes of a program and their units, also those that quorate did not start. Their
# command lines leave the host, and of their environment only the program's own variables and those of Go.
#
# Arguments: PROGRAM VARIABLE_PREFIX
# Output: for each process the sections program, folder, contained, newer, variables and arguments; held for each unit
# Exit codes: none; the next part follows

. ./lib/configuration-file.sh
. ./lib/unit-settings.sh

program=$1
variable_prefix=$2

# read_control_group PID
# Sets $control_group to the line of systemd's hierarchy, or else to the first one.
read_control_group() {
  control_group=
  read -r control_group <"/proc/$1/cgroup"
  while read -r line; do
    case $line in
      *name=systemd:* | 0::*) control_group=$line ;;
    esac
  done <"/proc/$1/cgroup"
}

# has_newer_configuration PID
# Succeeds when its configuration file was changed after its start.
has_newer_configuration() {
  changed_at=$(with_configuration_file "$1" stat -L -c %Y) || return 1
  read -r process_status <"/proc/$1/stat" || return 1
  # shellcheck disable=SC2086 # split into fields on purpose
  set -- ${process_status##*) }
  # The start time is in hundredths of a second since the boot, whose own time is in whole seconds.
  [ "$changed_at" -gt "$(($(sed -n 's/^btime //p' /proc/stat) + ${20} / 100 + 2))" ]
}

# print_variables PID
print_variables() {
  tr '\n\000' ' \n' <"/proc/$1/environ" | while read -r variable; do
    case $variable in
      "$variable_prefix"* | GO[A-Z]*=*) echo "$variable" ;;
    esac
  done
}

for process in /proc/[0-9]*; do
  process_name=
  { read -r process_name <"$process/comm"; } 2>/dev/null
  [ "$process_name" = "$program" ] || continue
  # Kernel threads and zombies have an empty command line.
  [ -n "$(head -c 1 "$process/cmdline" 2>/dev/null | tr '\000' x)" ] || continue
  pid=${process#/proc/}

  read_control_group "$pid" 2>/dev/null
  section program "$pid" "$(stat -c %U -- "$process" 2>/dev/null)" "$(readlink -- "$process/exe" 2>/dev/null)"
  echo "${control_group##*:}"
  section folder "$pid"
  readlink -- "$process/cwd" 2>/dev/null
  # shellcheck disable=SC3013 # dash, bash and busybox have -ef
  [ "$process/root/" -ef / ] || section contained "$pid"
  if has_newer_configuration "$pid" 2>/dev/null; then section newer "$pid"; fi
  section variables "$pid"
  print_variables "$pid" 2>/dev/null
  # A process that ends loses both at once. So where there are arguments, the variables before them are complete.
  section arguments "$pid"
  head -c 65536 "$process/cmdline" 2>/dev/null

  case $control_group in
    *.service) print_unit_settings "${control_group##*/}" ;;
  esac
done
