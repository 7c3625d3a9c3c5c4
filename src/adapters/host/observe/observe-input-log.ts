/**
 * Prints `logs-input yes` when sudo records the input of the shell. To do so, sudo has to pass the input on through a
 * pipe of its own. Only then is it asked for its settings, since that takes time and it may have other reasons.
 */
export const inputLogScript: readonly string[] = [
  'if [ -n "${SUDO_USER:-}" ] && ! [ "/proc/$$/fd/0" -ef "/proc/$PPID/fd/0" ]; then',
  '  sudo -n -l -U "$SUDO_USER" 2>/dev/null </dev/null | grep -Eo "!?log_(input|stdin)|(NO)?LOG_INPUT" |',
  '    tail -n 1 | grep -Eqv "^(!|NO)" && echo logs-input yes',
  "fi",
];
