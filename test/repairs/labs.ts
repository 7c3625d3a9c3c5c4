/** The lab of each place. */
import type { PlaceName } from "./case.js";
import type { CreateRepairLab, RepairLab } from "./site.js";
import { createUnitsRepairLab } from "./units/lab.js";

const labs: Readonly<Partial<Record<PlaceName, CreateRepairLab>>> = {
  units: createUnitsRepairLab,
};

export function createRepairLab(place: PlaceName, build: string): Promise<RepairLab> {
  return labs[place]?.(build) ?? Promise.reject(new Error(`there is no lab for ${place}`));
}
