/** Observes a member's unit. Pure; accepts any output. */
import type { HostQuestion, ServiceFact, StopEffect } from "../../host.js";
import { staticPodsScript } from "../../observe/observe-claims.js";
import { logTailIn, processArguments, processIn } from "../../observe/observe-process.js";
import { fieldsOf, type Sections } from "../../observe/observe-sections.js";
import { quotePath, quoteUnit } from "../../quote.js";
import type { ScriptCall } from "../controls.js";
import type { SupervisorFacts } from "../supervisor.js";
import { foreignStartIn } from "./foreign-start.js";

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
  stopEffects: stopEffectsIn(sections),
});

function stopEffectsIn(sections: Sections): StopEffect[] {
  const units = sections.lines("dependents").slice(0, 50);
  return units.length === 0 ? [] : [{ kind: "dependents", units }];
}

/** Parses `systemctl show`. On a host without systemd, nothing is installed. */
function serviceIn(sections: Sections): ServiceFact {
  const unit = fieldsOf(sections.lines("unit"), "=");
  const restarts = Number.parseInt(unit["NRestarts"] ?? "0", 10);
  const dropIns = (unit["DropInPaths"] ?? "").split(" ").filter((path) => path !== "");
  return {
    installed: unit["LoadState"] !== undefined && unit["LoadState"] !== "not-found",
    enabled: unit["UnitFileState"] === "enabled" || unit["UnitFileState"] === "enabled-runtime",
    needsReload: unit["NeedDaemonReload"] === "yes",
    ...(dropIns.length > 0 && { dropIns }),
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
