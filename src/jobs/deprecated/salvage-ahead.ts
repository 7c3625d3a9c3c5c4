/** Keeps the data that was made for a plan, so that the run of that plan does not copy the database again. */
import { isDeepStrictEqual } from "node:util";
import type { Salvaged, SalvageOrder } from "../../data/salvage/order.js";

export class SalvagedAhead {
  #kept: { readonly order: SalvageOrder; readonly salvaged: Salvaged } | undefined;

  /** Replaces the data of an earlier plan. */
  async keep(order: SalvageOrder, make: () => Promise<Salvaged>): Promise<Salvaged> {
    await this.close();
    this.#kept = { order, salvaged: await make() };
    return this.#kept.salvaged;
  }

  /** @returns the data for exactly this order, once; the caller removes it */
  take(order: SalvageOrder): Salvaged | undefined {
    const kept = this.#kept;
    if (kept === undefined || !isDeepStrictEqual(kept.order, order)) return undefined;
    this.#kept = undefined;
    return kept.salvaged;
  }

  async close(): Promise<void> {
    await this.#kept?.salvaged.remove();
    this.#kept = undefined;
  }
}
