/** A member as a service of systemd. */
import { adviceWord } from "../../../../base/errors/advice.ts";
import type { MemberSpec } from "../../../../cluster-file/spec.ts";
import type { Reachable } from "../../host.ts";
import type { Supervisor, UnmetNeed } from "../supervisor.ts";
import { controls } from "./controls.ts";
import { factsIn, observationScripts } from "./observe.ts";
import { unitText } from "./render.ts";

/**
 * Oldest supported systemd version, which RHEL 8 has. It is the first with the system call group @system-service, and
 * ignores hardening directives that are newer, such as ProtectClock=.
 */
const oldestVersion = 239;

export const systemd: Supervisor = {
  switchesUser: true,
  startsAtBoot: true,
  knowsReadiness: true,
  render: (launch) => ({ mode: "0644", text: unitText(launch) }),
  unmetNeeds,
  contains: ({ unit }, controlGroup) => controlGroup.endsWith(`/${unit}.service`),
  loadedSettings: ({ unit }, { units }) => units?.[unit],
  observationScripts,
  factsIn,
  logSource: ({ unit }) => ({ kind: "unit", unit }),
  controls,
  advice: {
    show: ({ unit }) => `systemctl cat ${adviceWord(unit)}`,
    stop: ({ unit }) => `systemctl stop ${adviceWord(unit)}`,
    keepStopped: ({ unit }) => `systemctl disable --now ${adviceWord(unit)}`,
  },
};

function unmetNeeds({ name }: MemberSpec, host: Reachable): UnmetNeed[] {
  const needs: UnmetNeed[] = [];
  if (!host.root) needs.push({ code: "E_NOT_ROOT", message: `commands on ${name} do not run as root` });
  if (host.systemd === undefined) needs.push({ code: "E_NO_SYSTEMD", message: `PID 1 of ${name} is not systemd` });
  else if (host.systemd < oldestVersion)
    needs.push({ code: "E_NO_SYSTEMD", message: `${name} has systemd ${host.systemd}, older than ${oldestVersion}` });
  return needs;
}
