#!/bin/sh
# The command that quorate runs on a host: it reads frames from its standard input until the connection ends. A login
# shell takes a quarter of a second to start, so there is one per host and run.
#
# A frame is `ID CHAIN SCRIPT-BYTES PAYLOAD-BYTES\n`, the script and the payload. The script runs in a subshell with
# exactly the payload as its input. Input that it does not read is discarded, so that the next frame is read correctly.
# When a frame fails, the rest of its chain is skipped, so frames can be sent without waiting for answers. A script ends
# with `#` and the nonce: if a lost connection cuts it short, it does not run.
# Where gzip works, PAYLOAD-BYTES may be "blocks" (see lib/read-payload.sh), and a frame without a payload may have the
# fifth word "gzip", which compresses its output.
# A script may use $user_id, the ID of the user it runs as, and $$, the process ID of the shell itself.
#
# This file passes through the login shell as one line: see `scriptLine` in ../shell-script.ts for what it must avoid.
#
# Arguments: NONCE
# Output: `NONCE ready PID`, with "gzip" where that works, and for each frame the script's output and
#   `\nNONCE ID STATUS\n`, where STATUS is its exit code or "skip". On standard error `NONCE 0`, and for each frame
#   `NONCE 0` at once, which measures the round trip, then the script's errors and `NONCE ID`; `NONCE hangs` if a
#   disk keeps a script from ending
# Exit codes: 0 the input has ended; 1 a script was cut short

nonce=$1
shift

umask 077
login_path=$PATH:
export LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
# Where the tools are elsewhere, as on NixOS, the absolute directories of the login follow.
{ command -v head && command -v sed && command -v find; } >/dev/null && login_path=
while [ -n "$login_path" ]; do
  case $login_path in
    /*) PATH=$PATH:${login_path%%:*} ;;
  esac
  login_path=${login_path#*:}
done
unset ENV BASH_ENV CDPATH GZIP
cd / || exit 1
# shellcheck disable=SC2034 # the scripts read it through lib/user.sh
user_id=$(id -u)
failed_chain=
# A gzip that is missing or does not work is never used.
gzip_word=$({ echo gzip | gzip -1 | gzip -d; } 2>/dev/null)
echo "$nonce 0" >&2
echo "$nonce ready $$ $gzip_word"

. ./lib/read-payload.sh
. ./lib/watch-disks.sh

disk_watcher=
[ -r /proc/self/stat ] && disk_watcher=$(watch_disks "$nonce" &)
trap "end_watch 2>/dev/null" EXIT

run_on_input() {
  (eval "$frame_script")
  script_status=$?
  cat >/dev/null
  return "$script_status"
}

# A pipeline has the status of its last command, so these two print theirs on file descriptor 4. Their output goes to 3.
run_on_blocks() {
  { read_blocks 3>&- 4>&- || echo 81 >&4; } | run_on_input >&3 3>&- 4>&-
  echo "$?" >&4
}

run_into_gzip() {
  {
    (eval "$frame_script") </dev/null 3>&- 4>&-
    echo "$?" >&4
  } | gzip -1 >&3
}

# run_piped FUNCTION
# The first status counts, so blocks that fail give 81, the code for wrong content, whatever the script returns.
run_piped() {
  { statuses=$("$1" 4>&1); } 3>&1
  statuses=${statuses:-1}
  return "${statuses%%[[:space:]]*}"
}

# `read` takes no more than a line, so the next frame stays complete.
while read -r frame_id frame_chain script_bytes payload_bytes output_form; do
  echo "$nonce 0" >&2
  frame_script=$(read_bytes "$script_bytes")
  case $frame_script in
    *"#$nonce") ;;
    *) exit 1 ;;
  esac
  if [ "$frame_chain" = "$failed_chain" ]; then
    skip_payload "$payload_bytes"
    frame_status=skip
  else
    case $payload_bytes:$output_form in
      0:gzip) run_piped run_into_gzip ;;
      0:*) (eval "$frame_script") </dev/null ;;
      blocks:*) run_piped run_on_blocks ;;
      *) read_bytes "$payload_bytes" | run_on_input ;;
    esac
    frame_status=$?
  fi
  [ "$frame_status" = 0 ] || failed_chain=$frame_chain
  echo
  echo "$nonce $frame_id $frame_status"
  echo "$nonce $frame_id" >&2
done
