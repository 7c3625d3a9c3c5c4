import type { Position } from "./position.ts";

/** More samples than this make the lag coarser, never smaller. */
const mostSamples = 1000;

/** etcd records no times, so the lag is the time since the cluster last had a revision that is stored by now. */
export class Lag {
  #samples: { readonly revision: bigint; readonly at: number }[] = [];
  #completeAt: number | undefined;

  /** @param newest the cluster's revision @param at when it was read, in milliseconds since the epoch */
  measure(
    stored: Pick<Position, "revision" | "seenAt">,
    newest: bigint,
    at: number,
  ): { lagRevisions: number; lagMs: number } {
    const samples = [...this.#samples, { revision: newest, at }];
    this.#completeAt = samples.findLast(({ revision }) => revision <= stored.revision)?.at ?? this.#completeAt;
    this.#samples = samples
      .filter(({ revision }) => revision > stored.revision && revision <= newest)
      .slice(-mostSamples);
    return {
      lagRevisions: Math.max(0, Number(newest - stored.revision)),
      lagMs: Math.max(0, at - (this.#completeAt ??= stored.seenAt)),
    };
  }
}
