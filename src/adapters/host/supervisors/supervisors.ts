/** The table of supervisors. Code outside of this folder asks a supervisor, and never compares its kind. */
import { container } from "./container/container.js";
import { plainProcess } from "./process/process.js";
import { staticPod } from "./static-pod/static-pod.js";
import type { Supervisor, SupervisorKind } from "./supervisor.js";
import { systemd } from "./systemd/systemd.js";
import { ownersUnit } from "./unit/unit.js";

export { stoppedManifest } from "./static-pod/manifests.js";
export { ownersConfig } from "./in-place.js";

export const supervisors: Readonly<Record<SupervisorKind, Supervisor>> = {
  container,
  process: plainProcess,
  "static-pod": staticPod,
  systemd,
  unit: ownersUnit,
};

/** @param holder a spec or a question to a host */
export function supervisorOf(holder: { readonly service: { readonly kind: SupervisorKind } }): Supervisor {
  return supervisors[holder.service.kind];
}
