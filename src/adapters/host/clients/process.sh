# shellcheck shell=sh
# A function that describes a client's process.

etcd_variables='FLANNELD_ETCD_(ENDPOINTS|CAFILE|CERTFILE|KEYFILE|PREFIX)'

# print_process PID
# Prints the sections "process PID START_TICKS UPTIME NOW" and "variables", unless the process has ended.
print_process() {
  read -r client_status 2>/dev/null <"/proc/$1/stat" || return 0
  # shellcheck disable=SC2086 # split into fields on purpose
  set -- "$1" ${client_status##*) }
  read -r client_uptime _ </proc/uptime
  section process "$1" "${21}" "$client_uptime" "$(date +%s.%N)"
  head -c 65536 "/proc/$1/cmdline" 2>/dev/null
  section variables
  tr '\000' '\n' 2>/dev/null <"/proc/$1/environ" |
    grep -E "^$etcd_variables="
}
