/** The lab of each place. */
import type { PlaceName } from "./case.ts";
import { createDockerRepairLab } from "./containers/docker.ts";
import { createPodsRepairLab } from "./containers/pods.ts";
import type { CreateRepairLab, RepairLab } from "./site.ts";
import { createUnitsRepairLab } from "./units/lab.ts";

const labs: Readonly<Record<PlaceName, CreateRepairLab>> = {
  units: createUnitsRepairLab,
  docker: createDockerRepairLab,
  pods: createPodsRepairLab,
};

export function createRepairLab(place: PlaceName, build: string): Promise<RepairLab> {
  return labs[place](build);
}
