/** Scripts that call systemctl. Starting does not wait, since etcd reports ready only once there is a quorum. */
import type { Command } from "./commands/command.js";
import { quoteUnit } from "./quote.js";

export const reloadUnits = (): Command => ({
  intent: "reload systemd's unit files",
  script: "systemctl daemon-reload",
});

/** @param reload make systemd read its units too; not needed when a reload follows */
export const enableUnit = (unit: string, reload: boolean): Command => ({
  intent: `enable ${unit}`,
  script: `systemctl enable --quiet ${reload ? "" : "--no-reload "}${quoteUnit(unit)}`,
});

const unlessMissing = (unit: string): string =>
  `[ "$(systemctl show --property=LoadState --value ${unit})" = not-found ]`;

/** A unit that does not exist is disabled already. */
export function disableUnit(unit: string, reload: boolean): Command {
  const name = quoteUnit(unit);
  const disable = `systemctl disable --quiet ${reload ? "" : "--no-reload "}${name}`;
  return {
    intent: `disable ${unit}`,
    script: `m=$(${disable} 2>&1) || ${unlessMissing(name)} || { echo "$m" >&2; exit 1; }`,
  };
}

/**
 * Failures are reset first, since systemd refuses to start a unit that has failed too often. A unit that waits for its
 * next automatic restart is stopped first, since systemd would delay the start until then.
 */
export function startUnit(unit: string): Command {
  const name = quoteUnit(unit);
  const script = [
    `case $(systemctl show --property=SubState --value ${name}) in auto-restart*) systemctl stop ${name};; esac`,
    `systemctl reset-failed ${name} 2>/dev/null`,
    `systemctl start --no-block ${name}`,
  ];
  return { intent: `start ${unit}`, script: script.join("\n") };
}

/**
 * Send SIGTERM and wait for the grace time, whatever the unit's own timeout is; then send SIGKILL. A unit that has
 * failed, or waits for its next automatic restart, is stopped too, and is then reported as stopped, not as failed.
 */
export function stopUnit(unit: string, graceSeconds: number): Command {
  const name = quoteUnit(unit);
  const grace = Math.max(0.1, graceSeconds);
  const script = [
    `if ! m=$(timeout ${grace} systemctl stop ${name} 2>&1) && ! ${unlessMissing(name)}; then`,
    `  systemctl kill --signal=KILL ${name} 2>/dev/null`,
    `  systemctl stop ${name} || { echo "$m" >&2; exit 1; }`,
    "fi",
    `systemctl reset-failed ${name} 2>/dev/null || :`,
  ];
  return { intent: `stop ${unit}`, script: script.join("\n"), timeoutMs: (grace + 60) * 1_000 };
}
