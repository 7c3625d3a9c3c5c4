/** Observes somebody else's unit. Pure; accepts any output. */
import type { MachinePlace } from "../../../../cluster-file/place.ts";
import type { HostQuestion, ServiceFact } from "../../host.ts";
import { claimsIn } from "../../observe/observe-claims.ts";
import type { Sections } from "../../observe/observe-sections.ts";
import type { ScriptCall } from "../controls.ts";
import { dataAgeScript, observedDataAge, ownersConfig } from "../in-place.ts";
import type { SupervisorFacts } from "../supervisor.ts";
import * as ofUnit from "../systemd/observe.ts";

export const observationScripts = (question: HostQuestion): ScriptCall[] => [
  ...ofUnit.observationScripts(question),
  dataAgeScript(question),
];

export function factsIn(sections: Sections, question: HostQuestion): SupervisorFacts {
  const { place } = question.service;
  const { service, streamLog, stopEffects = [] } = ofUnit.factsIn(sections, question);
  const { dropIns: _dropIns, ...process } = withContainer(service, sections, place);
  const isUp = process.state === "running" || process.state === "starting";
  return {
    // Whether the unit is enabled, or was edited since systemd read it, is its owner's concern.
    service: { ...process, enabled: true, needsReload: false, config: isUp ? ownersConfig : undefined },
    ...(streamLog !== undefined && { streamLog }),
    ...(place?.definition !== undefined && { definition: place.definition }),
    dataAge: observedDataAge(sections),
    stopEffects,
  };
}

export const isInContainer = (place: MachinePlace | undefined, controlGroup: string): boolean =>
  place?.container !== undefined && /docker|libpod/.test(controlGroup);

/** The unit's own process is only the engine's client. Its container may outlive it, and then the member still runs. */
function withContainer(service: ServiceFact, sections: Sections, place: MachinePlace | undefined): ServiceFact {
  const etcd = claimsIn(sections).dataUsers?.find(({ controlGroup }) => isInContainer(place, controlGroup));
  return etcd === undefined ? service : { ...service, state: "running", pid: etcd.pid };
}
