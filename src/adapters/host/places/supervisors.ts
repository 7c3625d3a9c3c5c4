/** The table of supervisors. Code outside of this folder asks a supervisor, and never compares its kind. */
import type { Place } from "../../../cluster-file/place.js";
import { container } from "./container/supervisor.js";
import { plainProcess } from "./process/process.js";
import { staticPod } from "./static-pod/static-pod.js";
import type { Supervisor, SupervisorKind } from "./supervisor.js";
import { systemd } from "./systemd/systemd.js";
import { ownersUnit } from "./owners-unit/unit.js";

export { stoppedManifest } from "./static-pod/manifests.js";
export { ownersConfig } from "./in-place.js";

export const supervisors: Readonly<Record<SupervisorKind, Supervisor>> = {
  container,
  "owners-unit": ownersUnit,
  process: plainProcess,
  "static-pod": staticPod,
  systemd,
};

/** What restarts the member in each kind of place, as doctor's evidence calls it. */
export const restarters = {
  container: "container",
  engine: "container",
  none: "process",
  "owners-unit": "systemd",
  pod: "kubelet",
  process: "process",
  "static-pod": "kubelet",
  systemd: "systemd",
} as const satisfies Record<Place["kind"], string>;

/** @param holder a spec or a question to a host */
export function supervisorOf(holder: { readonly service: { readonly kind: SupervisorKind } }): Supervisor {
  return supervisors[holder.service.kind];
}
