#!/bin/sh
# The command that quorate runs on a host: it reads frames from its standard input until the connection ends. A login
# shell takes a quarter of a second to start, so there is one per host and run.
#
# A frame is `ID CHAIN SCRIPT-BYTES PAYLOAD-BYTES\n`, the script and the payload. The script runs in a subshell with
# exactly the payload as its input. Input that it does not read is discarded, so that the next frame is read correctly.
# When a frame fails, the rest of its chain is skipped, so frames can be sent without waiting for answers. A script ends
# with `#` and the nonce: if a lost connection cuts it short, it does not run.
# A script may use $user_id, the ID of the user it runs as, and $$, the process ID of the shell itself.
#
# This file passes through the login shell as one line: see `scriptLine` in ../shell-script.ts for what it must avoid.
#
# Arguments: NONCE
# Output: `NONCE ready PID`, and for each frame the script's output and `\nNONCE ID STATUS\n`, where STATUS is its exit
#   code or "skip". On standard error `NONCE 0`, and for each frame the script's errors and `NONCE ID`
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
unset ENV BASH_ENV CDPATH
cd / || exit 1
# shellcheck disable=SC2034 # the scripts read it through lib/user.sh
user_id=$(id -u)
failed_chain=
echo "$nonce 0" >&2
echo "$nonce ready $$"

. ./lib/read-bytes.sh

# `read` takes no more than a line, so the next frame stays complete.
while read -r frame_id frame_chain script_bytes payload_bytes; do
  frame_script=$(read_bytes "$script_bytes")
  case $frame_script in
    *"#$nonce") ;;
    *) exit 1 ;;
  esac
  if [ "$frame_chain" = "$failed_chain" ]; then
    read_bytes "$payload_bytes" >/dev/null
    frame_status=skip
  elif [ "$payload_bytes" -gt 0 ]; then
    read_bytes "$payload_bytes" | {
      (eval "$frame_script")
      frame_status=$?
      cat >/dev/null
      exit "$frame_status"
    }
    frame_status=$?
  else
    (eval "$frame_script") </dev/null
    frame_status=$?
  fi
  [ "$frame_status" = 0 ] || failed_chain=$frame_chain
  echo
  echo "$nonce $frame_id $frame_status"
  echo "$nonce $frame_id" >&2
done
