/** Scripts that kill a member and start it again. They run apart from quorate's shell, which may end in between. */
import type { Command } from "./command.js";
import { memberLives, startProcess } from "../process-commands.js";
import { quote, quotePath, quoteUnit } from "../quote.js";

/**
 * Runs as a transient service. The unit's `Restart=` may start the member earlier. The unit is never stopped, since
 * units that require it would stop too. `reset-failed` keeps the kill out of systemd's count of restarts.
 */
export function killUnit(unit: string, downSeconds: number): Command {
  const name = quoteUnit(unit);
  const lines = [
    `systemctl kill --signal=KILL ${name}`,
    `sleep ${downSeconds}`,
    `systemctl reset-failed ${name}`,
    `systemctl start --no-block ${name}`,
  ];
  const service = "systemd-run --quiet --collect --service-type=oneshot --description='quorate drill'";
  const script = `${service} /bin/sh -c ${quote(lines.join("; "))}`;
  return { intent: `kill ${unit}`, script, timeoutMs: (downSeconds + 60) * 1_000 };
}

/** Runs in a session of its own. A member that was stopped on purpose meanwhile has no record, and stays stopped. */
export function killProcess(script: string, state: string, downSeconds: number): Command {
  const lines = [
    memberLives(state),
    'if m; then kill -KILL "$x"; fi',
    `sleep ${downSeconds}`,
    `[ -f ${quotePath(state)}/etcd.pid ] || exit 0`,
    startProcess(script, state).script,
  ];
  // The command substitution waits for the end of the script, which prints only errors.
  const apart = `p=$(setsid --fork sh -c ${quote(lines.join("\n"))} 2>&1 </dev/null)`;
  return {
    intent: `kill ${script}`,
    script: `${apart}; [ -z "$p" ] || { echo "$p" >&2; exit 1; }`,
    timeoutMs: (downSeconds + 60) * 1_000,
  };
}
