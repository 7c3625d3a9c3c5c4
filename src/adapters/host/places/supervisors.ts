/** The table of supervisors. Code outside of this folder asks a supervisor, and never compares its kind. */
import type { Place } from "../../../cluster-file/place.ts";
import { container } from "./container/supervisor.ts";
import { plainProcess } from "./process/process.ts";
import { staticPod } from "./static-pod/static-pod.ts";
import type { Supervisor, SupervisorKind } from "./supervisor.ts";
import { systemd } from "./systemd/systemd.ts";
import { ownersUnit } from "./owners-unit/unit.ts";

export { stoppedManifest } from "./static-pod/manifests.ts";
export { ownersConfig } from "./in-place.ts";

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
