# shellcheck shell=sh
# Finds the configuration file that a running etcd was started with, by its flag or its variable.

# with_configuration_file PID COMMAND...
# Runs the command with the file's path, in the working directory of the process. Fails when there is no such file.
with_configuration_file() (
  exec 2>/dev/null
  path=$(
    cat "/proc/$1/cmdline" "/proc/$1/environ" | tr '\000' '\n' |
      sed -n 's/^--\{0,1\}config-file=//p; s/^ETCD_CONFIG_FILE=//p; /^--\{0,1\}config-file$/{n;p;}' | head -n 1
  )
  [ -n "$path" ] || exit 1
  cd "/proc/$1/cwd" || exit 1
  shift
  "$@" -- "$path"
)
