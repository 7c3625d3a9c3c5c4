# shellcheck shell=sh
# Functions that describe a member's process, whichever supervisor runs it. Of its environment, only QUORATE_CONFIG, the
# names of proxy variables and a digest leave the host.

. ./configuration-file.sh

# print_environment_facts PID
# Reads the environment from its input, one variable per line.
print_environment_facts() {
  has_config=
  proxy_names=
  while read -r variable; do
    case $variable in
      QUORATE_CONFIG=*)
        has_config=1
        echo "config ${variable#*=}"
        ;;
      [Hh][Tt][Tt][Pp]*_[Pp][Rr][Oo][Xx][Yy]=?*) proxy_names="$proxy_names ${variable%%=*}" ;;
    esac
  done
  [ -z "$proxy_names" ] || echo "proxies$proxy_names"
  # Without QUORATE_CONFIG, quorate did not start the process: a digest identifies its configuration. The markers of
  # adopted members contain this digest, so its input must never change.
  [ -n "$has_config" ] || echo "print $({
    cat "/proc/$1/cmdline"
    tr '\000' '\n' <"/proc/$1/environ" | grep '^ETCD_' | LC_ALL=C sort
    with_configuration_file "$1" cat
  } | sha256sum)"
}

# print_other_folders PID DATA WAL
# Reads lines "DESCRIPTOR PATH", and prints the folders of those files that are not the ones in DATA and WAL.
print_other_folders() {
  while read -r descriptor open_path; do
    case $open_path in
      *.wal)
        finding="log ${open_path%/*}"
        expected_path=$3/${open_path##*/}
        ;;
      *)
        finding="data ${open_path%/member/*}"
        expected_path=$2/member/snap/db
        ;;
    esac
    # shellcheck disable=SC3013 # dash, bash and busybox have -ef
    if [ "/proc/$1/fd/$descriptor" -ef "$expected_path" ]; then continue; fi
    # The process may have closed the file meanwhile.
    [ "$(readlink "/proc/$1/fd/$descriptor")" != "$open_path" ] || echo "$finding"
  done
}

# describe_process PID DATA WAL
# Prints the section "process". Sets $member_pid and $member_open_files for later parts of the observation.
describe_process() {
  member_pid=$1
  section process
  echo "pid $member_pid"
  executable=$(readlink "/proc/$1/exe") && echo "exe $executable"
  tr '\000' '\n' <"/proc/$1/environ" | print_environment_facts "$1"
  # Open files show which folders it uses, whatever names them: a flag, a variable, a file, a link or a former mount.
  member_open_files=$(ls -l "/proc/$1/fd")
  echo "$member_open_files" | sed -nE 's,.* ([0-9]+) -> (/.*(/member/snap/db|\.wal))$,\1 \2,p' |
    print_other_folders "$@"
}
