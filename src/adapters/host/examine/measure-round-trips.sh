#!/bin/sh
# Times the round trips to other hosts. A TCP connection is opened or refused after one round trip, so no listener is
# needed. Without the clock of bash 5, ping is used. It changes nothing.
#
# Arguments: COUNT [ADDRESS PORT]...
# Output: the section trips, with lines in any order, where INDEX counts the targets from 0
#   INDEX tcp BEGIN END  in seconds
#   INDEX ping MILLISECONDS
#   INDEX failed WHY
# Exit codes: 0

count=$1
shift
patience_seconds=8

# time_connections INDEX ADDRESS PORT
time_connections() {
  # A name is resolved once, so that the resolver's time is not measured.
  address=$(getent ahosts "$2" 2>/dev/null | sed -n '1s/ .*//p')
  # shellcheck disable=SC2016 # bash expands its own arguments
  dial='for ((left = $2; left > 0; left--)); do
    began=$EPOCHREALTIME; : </dev/tcp/$0/$1; echo "tcp $began $EPOCHREALTIME"; sleep 0.05
  done'
  output=$(timeout "$patience_seconds" bash -c "$dial" "${address:-$2}" "$3" "$count" 2>&1)
  case $output in
    *"No route to host"* | *"is unreachable"*) echo "$1 failed no route" ;;
    *"not known"* | *"name resolution"*) echo "$1 failed the name cannot be resolved" ;;
    "") echo "$1 failed no answer at port $3 within $patience_seconds s" ;;
    *)
      complaint=$(echo "$output" | grep -v -e '^tcp ' -e 'Connection refused' | head -n 1)
      if [ -n "$complaint" ]; then echo "$1 failed ${complaint##*: }"; else echo "$output" | sed -n "s/^tcp /$1 &/p"; fi
      ;;
  esac
}

# time_pings INDEX ADDRESS
time_pings() {
  times=$(timeout "$patience_seconds" ping -n -c "$count" -i 0.2 -- "$2" 2>/dev/null |
    sed -n "s/.* time=\([0-9.]*\) ms.*/$1 ping \1/p")
  echo "${times:-$1 failed no answer to ping}"
}

section trips
index=0
while [ "$#" -gt 0 ]; do
  # shellcheck disable=SC2016 # bash expands it
  if bash -c '[ -n "$EPOCHREALTIME" ]' 2>/dev/null; then
    time_connections "$index" "$1" "$2" &
  elif command -v ping >/dev/null; then
    time_pings "$index" "$1" &
  else
    echo "$index failed the host has neither bash 5 nor ping"
  fi
  index=$((index + 1))
  shift 2
done
wait
