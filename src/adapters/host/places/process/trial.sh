#!/bin/sh
# Starts a throw-away run script, to see whether its etcd becomes ready, and kills it.
#
# Arguments: FOLDER LIMIT_SECONDS LOG_LINES
#   FOLDER  for the run script and its log
# Input: the text of the run script
# Output: "ready", or else the end of its log
# Exit codes: 0 also when etcd did not become ready; others when the script could not be written

set -eu
folder=$1
limit_seconds=$2
log_lines=$3

cd "$folder"
cat >run.sh
: >log
timeout -s KILL "$limit_seconds" sh run.sh >>log 2>&1 </dev/null &
member=$!
# timeout leads a process group of its own.
trap 'kill -KILL "-$member" 2>/dev/null || :; wait' EXIT
trap 'exit 1' HUP INT PIPE TERM

while :; do
  # etcd 3.4 prints only the second text.
  if grep -qE 'ready to serve client requests|serving client traffic' log; then
    echo ready
    exit 0
  fi
  case $(cat "/proc/$member/stat" 2>/dev/null) in
    "" | *") Z "*) break ;;
  esac
  sleep 0.05
done
tail -n "$log_lines" log
