/** Observes a member's unit. Pure; accepts any output. */
import type { HostQuestion, ServiceFact, StopEffect } from "../../host.ts";
import { staticPodsScript } from "../../observe/observe-claims.ts";
import { logTailIn, processArguments, processIn } from "../../observe/observe-process.ts";
import { fieldsOf, type Sections } from "../../observe/observe-sections.ts";
import { quotePath, quoteUnit } from "../../quote.ts";
import type { ScriptCall } from "../controls.ts";
import type { SupervisorFacts } from "../supervisor.ts";
import { foreignStartIn } from "./foreign-start.ts";
import { holdIn, isHold } from "./hold.ts";
import { ownStartIn } from "./own-start.ts";

/** Static pods are observed too, since one may compete with the unit. */
export function observationScripts(question: HostQuestion): ScriptCall[] {
  const { service, streams = false, program } = question;
  const args = [
    quoteUnit(service.unit),
    quotePath(service.unitPath),
    ...processArguments(question),
    Number(streams),
    Number(program !== undefined),
  ];
  return [{ file: "host/places/systemd/observe.sh", args }, staticPodsScript];
}

export const factsIn = (sections: Sections, question: HostQuestion): SupervisorFacts => ({
  service: serviceIn(sections),
  ...(sections.has("streams") && { streamLog: sections.lines("streams") }),
  ...foreignStartIn(sections, question),
  ...ownStartIn(sections),
  stopEffects: stopEffectsIn(sections),
});

function stopEffectsIn(sections: Sections): StopEffect[] {
  const effects = dependentsIn(sections);
  const limit = secondsIn(fieldsOf(sections.lines("unit"), "=")["WatchdogUSec"] ?? "");
  // A service reports at half of the limit, so that much may have passed when a fault begins.
  return limit > 0 ? [...effects, { kind: "watchdog", by: "systemd", seconds: limit / 2 }] : effects;
}

function dependentsIn(sections: Sections): StopEffect[] {
  const units = sections.lines("dependents").slice(0, 1_000);
  if (units.length === 0) return [];
  const bound = units.filter((unit) => sections.lines("bound-dependents").includes(unit));
  const distant = units.filter((unit) => !sections.lines("direct-dependents").includes(unit));
  return [{ kind: "dependents", units, ...(bound.length > 0 && { bound }), ...(distant.length > 0 && { distant }) }];
}

const secondsPer: Readonly<Record<string, number>> = { ms: 0.001, s: 1, min: 60, h: 3_600, d: 86_400, w: 604_800 };

/** @param span as systemctl prints it, such as "1min 30s". @returns 0 for "0" and "infinity" */
function secondsIn(span: string): number {
  const parts = [...span.matchAll(/\b(\d+(?:\.\d+)?)(ms|s|min|h|d|w)\b/g)];
  return parts.reduce((sum, [, count, unit = ""]) => sum + Number(count) * (secondsPer[unit] ?? 0), 0);
}

/** Parses `systemctl show`. On a host without systemd, nothing is installed. */
function serviceIn(sections: Sections): ServiceFact {
  const unit = fieldsOf(sections.lines("unit"), "=");
  const restarts = Number.parseInt(unit["NRestarts"] ?? "0", 10);
  const dropIns = (unit["DropInPaths"] ?? "").split(" ").filter((path) => path !== "" && !isHold(path));
  const hold = holdIn(sections);
  return {
    installed: unit["LoadState"] !== undefined && unit["LoadState"] !== "not-found",
    enabled: unit["UnitFileState"] === "enabled" || unit["UnitFileState"] === "enabled-runtime",
    needsReload: unit["NeedDaemonReload"] === "yes",
    ...(dropIns.length > 0 && { dropIns }),
    ...(hold !== undefined && { hold }),
    state: systemdState(unit["ActiveState"], unit["SubState"]),
    // A unit is also inactive when its start was skipped for lack of data, and then its condition has failed.
    ...(unit["ActiveState"] === "inactive" && unit["ConditionResult"] === "yes" && { wasStopped: true }),
    ...(unit["InvocationID"] !== undefined && { invocation: unit["InvocationID"] }),
    ...processIn(sections),
    restarts: Number.isSafeInteger(restarts) ? restarts : 0,
    logTail: logTailIn(sections),
  };
}

/** A unit that waits for its next automatic restart is `activating` for systemd, but has failed for the operator. */
function systemdState(active: string | undefined, sub: string | undefined): ServiceFact["state"] {
  if (active === "active" || active === "reloading" || active === "deactivating") return "running";
  if (active === "activating") return sub === "auto-restart" || sub === "auto-restart-queued" ? "failed" : "starting";
  return active === "failed" ? "failed" : "stopped";
}
