/** The lab of each place. One runs a case at a time, and is used for many. */
import { placeOf, type PlaceName, type RepairCase } from "./case.ts";
import { createDockerRepairLab } from "./containers/docker.ts";
import { createPodsRepairLab } from "./containers/pods.ts";
import type { CreateRepairLab, RepairLab, Site } from "./site.ts";
import { createUnitsRepairLab } from "./units/lab.ts";

const labs: Readonly<Record<PlaceName, CreateRepairLab>> = {
  units: createUnitsRepairLab,
  docker: createDockerRepairLab,
  pods: createPodsRepairLab,
};

export function createRepairLab(place: PlaceName, build: string): Promise<RepairLab> {
  return labs[place](build);
}

/** The site of one case, in a lab that takes the next case once the site is destroyed. */
export interface Loan {
  readonly site: Site;
  /** Until the case says so, the lab may have its processes, and is replaced. */
  isSound: boolean;
  describeAccess(): string;
  destroy(): Promise<void>;
}

/** As many labs as cases run at once. */
export class Labs {
  readonly #build: string;
  readonly #places = new Map<RepairLab, PlaceName>();
  readonly #idle: RepairLab[] = [];

  constructor(build: string) {
    this.#build = build;
  }

  async lend(one: RepairCase): Promise<Loan> {
    const lab = await this.#labFor(placeOf(one));
    const site = await lab.open(one).catch(async (error: unknown) => {
      await this.#discard(lab);
      throw error;
    });
    const loan: Loan = {
      site,
      isSound: false,
      describeAccess: () => site.describeAccess(),
      destroy: async () => {
        if (!loan.isSound) return await this.#discard(lab);
        try {
          await site.remove();
          this.#idle.push(lab);
        } catch (error) {
          console.error(`The lab is replaced after ${one.id}: ${String(error)}`);
          await this.#discard(lab);
        }
      },
    };
    return loan;
  }

  async destroy(): Promise<void> {
    await Promise.all([...this.#places.keys()].map((lab) => this.#discard(lab)));
  }

  /** The idle labs of other places go first, since they take memory. */
  async #labFor(place: PlaceName): Promise<RepairLab> {
    for (let idle = this.#idle.pop(); idle !== undefined; idle = this.#idle.pop()) {
      if (this.#places.get(idle) === place) return idle;
      await this.#discard(idle);
    }
    const lab = await createRepairLab(place, this.#build);
    this.#places.set(lab, place);
    return lab;
  }

  async #discard(lab: RepairLab): Promise<void> {
    if (this.#places.delete(lab)) await lab.destroy();
  }
}
