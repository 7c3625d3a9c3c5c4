#!/bin/sh
# The part of the observation that shows whether sudo records the input of the shell. To do so, sudo has to pass the
# input on through a pipe of its own. Only then is it asked for its settings, since that takes time and it may have
# other reasons. It changes nothing.
#
# Arguments: none
# Output: the line "logs-input yes", or nothing
# Exit codes: none; the observation goes on

# shellcheck disable=SC3013 # dash, bash and BusyBox have -ef
if [ -n "${SUDO_USER:-}" ] && ! [ "/proc/$$/fd/0" -ef "/proc/$PPID/fd/0" ]; then
  # The last setting counts.
  sudo -n -l -U "$SUDO_USER" 2>/dev/null </dev/null |
    grep -Eo '!?log_(input|stdin)|(NO)?LOG_INPUT' |
    tail -n 1 |
    grep -Eqv '^(!|NO)' &&
    echo logs-input yes
fi
