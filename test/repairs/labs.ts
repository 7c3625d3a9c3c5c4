/** The lab of each place. */
import type { PlaceName } from "./case.js";
import { createDockerRepairLab } from "./containers/docker.js";
import { createPodsRepairLab } from "./containers/pods.js";
import type { CreateRepairLab, RepairLab } from "./site.js";
import { createUnitsRepairLab } from "./units/lab.js";

const labs: Readonly<Record<PlaceName, CreateRepairLab>> = {
  units: createUnitsRepairLab,
  docker: createDockerRepairLab,
  pods: createPodsRepairLab,
};

export function createRepairLab(place: PlaceName, build: string): Promise<RepairLab> {
  return labs[place](build);
}
