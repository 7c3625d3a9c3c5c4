/** A member in a unit of systemd that somebody else has written. The unit may run etcd in a container. */
import { invariant } from "../../../../base/errors/errors.ts";
import type { Supervisor } from "../supervisor.ts";
import { systemd } from "../systemd/systemd.ts";
import { controls } from "./controls.ts";
import { factsIn, isInContainer, observationScripts } from "./observe.ts";
import { programOf } from "./program.ts";

export const ownersUnit: Supervisor = {
  switchesUser: true,
  // To disable the unit would change /etc.
  startsAtBoot: false,
  knowsReadiness: false,
  render() {
    invariant(false, "the unit is its owner's");
  },
  unmetNeeds: systemd.unmetNeeds,
  contains: ({ unit }, controlGroup, place) =>
    `${controlGroup}/`.includes(`/${unit}.service/`) || isInContainer(place, controlGroup),
  loadedSettings: systemd.loadedSettings,
  observationScripts,
  factsIn,
  logSource: systemd.logSource,
  programOf,
  controls,
  advice: systemd.advice,
};
