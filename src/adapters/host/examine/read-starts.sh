#!/bin/sh
# Prints what etcd has logged about its newest starts that served, or that made new data. It changes nothing.
#
# A member that crash-loops soon pushes these lines out of the end of its log.
#
# Arguments: FILE KIND NAME [RECORD], as for read-logs.sh
# Output: the sections starts and cut. A section with the word "reversed" has its newest entry first
# Exit codes: 0

. ./time-limit.sh
. ../places/static-pod/pod-logs.sh

own_file=$1
kind=$2
name=$3

patience_seconds=4
searched_bytes=67108864
lines_of_a_start=80
outcomes='serving (insecure )?client (requests|traffic)|"starting local member"|: starting member '

of_starts() {
  grep -aE -e "$outcomes" -e 'recognized and used|"Running: ?"|etcd Version: |starting an etcd server' \
    -e 'server configuration|cert = |listener failed|: [a-zA-Z ]+ = '
}

# print_files FILE...
print_files() {
  section starts
  limited "$patience_seconds" starts tail -q -c "$searched_bytes" -- "$@" 2>/dev/null | of_starts |
    grep -aE -B "$lines_of_a_start" "$outcomes" | tail -n 1000 | tail -c 1048576
}

print_starts() {
  if [ -n "$own_file" ]; then
    print_files "$own_file"
    return 0
  fi
  case $kind in
    unit)
      section starts reversed
      limited "$patience_seconds" starts journalctl --quiet --no-pager --reverse -o short-iso-precise -u "$name" \
        2>/dev/null | of_starts | grep -aE -m 12 -A "$lines_of_a_start" "$outcomes" | head -c 1048576
      ;;
    file) print_files "$name" ;;
    pod)
      # shellcheck disable=SC2012 # kubelet chooses these names, and they have no spaces
      pod_files=$(ls -tr "$pod_logs"/*_etcd-*/etcd/*.log 2>/dev/null | tail -n 12)
      # shellcheck disable=SC2086 # split into paths on purpose
      [ -z "$pod_files" ] || print_files $pod_files
      ;;
  esac
}

noting_cuts print_starts
