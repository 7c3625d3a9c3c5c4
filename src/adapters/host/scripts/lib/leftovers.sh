# shellcheck shell=sh
# Temporary files and folders are named .quorate-PID-RANDOM, after the process ID of the shell that made them.

# Removes from the current folder what killed scripts left: their process has ended, or the files are older than a day
# (the process ID may have been reused).
remove_leftovers() {
  for leftover in ./.quorate-*; do
    leftover_pid=${leftover##*/.quorate-}
    leftover_pid=${leftover_pid%%-*}
    case $leftover_pid in
      "" | *[!0-9]*) continue ;;
    esac
    if [ -d "/proc/$leftover_pid" ] && [ -z "$(find "$leftover" -prune -mtime +0 2>/dev/null)" ]; then continue; fi
    rm -rf -- "$leftover"
  done
}
