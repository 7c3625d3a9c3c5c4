# shellcheck shell=sh
# A journal or a container runtime on a sick host may hang. What a time limit has cut off must not pass for the whole.

# limited SECONDS PART COMMAND...
# Runs the command, and reports PART if the time ran out. Only below `noting_cuts`.
limited() {
  limited_seconds=$1
  limited_part=$2
  shift 2
  timeout "$limited_seconds" "$@" 3>&- 4>&-
  limited_status=$?
  # The timeout of BusyBox ends with the status of the signal.
  case $limited_status in 124 | 143) echo "$limited_part" >&3 ;; esac
  return "$limited_status"
}

# noting_cuts FUNCTION
# Runs the function, and then prints the section cut with each part that was cut off. The parts travel on a descriptor
# of their own, since they are found inside of pipelines.
noting_cuts() {
  { cut_parts=$("$1" 3>&1 >&4); } 4>&1
  section cut
  printf '%s\n' "$cut_parts"
}
