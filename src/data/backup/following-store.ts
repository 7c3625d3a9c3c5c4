/** A cluster gets a new ID when it is restored, so a world that stays open asks for the ID again. */
import { QuorateError } from "../../base/errors/errors.ts";
import type { Clock } from "../../base/time/clock.ts";
import type { Connected, Store } from "./store.ts";

/** Longer than most commands, which then ask only once. */
const validMs = 30_000;

/**
 * @param askId may reject with a QuorateError, which does not prevent reading the vaults
 * @returns gives the store for the cluster that has last answered
 */
export function followingStore(
  name: string,
  askId: () => Promise<string>,
  storeFor: (connected: Connected) => Promise<Store>,
  clock: Pick<Clock, "elapsed">,
): () => Promise<Store> {
  let last: { readonly store: Promise<Store>; readonly at: number } | undefined;
  async function identify(): Promise<Connected> {
    try {
      return { name, clusterId: await askId() };
    } catch (failure) {
      if (failure instanceof QuorateError) return { name, failure };
      throw failure;
    }
  }
  return () => {
    if (last === undefined || clock.elapsed() - last.at > validMs)
      last = { store: identify().then(storeFor), at: clock.elapsed() };
    return last.store;
  };
}
