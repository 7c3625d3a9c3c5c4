#!/bin/sh
# Opens TCP connections from this host, and passes their bytes on, until its input ends. It needs neither sshd's
# forwarding nor root, and writes no file. TLS ends on the operator's machine, so no key comes here.
#
# Arguments: none
# Input, after the first line of output. ID is a number:
#   ID open ADDRESS PORT
#   ID send BYTES          each as \xHH
#   ID close
# Output:
#   relay ready
#   ID open
#   ID data BASE64         may have spaces
#   ID closed              also when no connection was opened
# Exit codes: 0; 83 when a program is missing

for program in bash timeout dd base64; do
  command -v "$program" >/dev/null || exit 83
done

# A line of less than 4096 bytes is written at once, so those of several connections do not mix.
# shellcheck disable=SC2016 # bash expands its own arguments
connection='
  encode() {
    while chunk=$(dd bs=2048 count=1 | base64) && [ -n "$chunk" ]; do echo "$0" data $chunk; done
    echo "$0 closed"
  }
  command exec 3<>"/dev/tcp/$1/$2" || { echo "$0 closed"; exit; }
  echo "$0 open"
  cat <&3 > >(encode) &
  while read -r bytes && [ -n "$bytes" ]; do printf %b "$bytes" >&3; done
  kill %1
'

# The timeout ends a connection whose packets are dropped. An empty line closes one, since those that were opened later
# keep its pipe open.
# shellcheck disable=SC2016 # bash expands its own arguments
dispatch='
  trap "" PIPE
  echo relay ready
  while read -r id verb first second; do
    case $verb in
      open)
        exec {pipe}> >(exec timeout 10 bash --norc -c "$0" "$id" "$first" "$second")
        pipes[id]=$pipe
        ;;
      send) echo "$first" >&"${pipes[id]}" ;;
      close)
        pipe=${pipes[id]}
        echo >&"$pipe"
        exec {pipe}>&-
        unset "pipes[id]"
        ;;
    esac
  done
'

exec bash --norc -c "$dispatch" "$connection" 2>/dev/null
