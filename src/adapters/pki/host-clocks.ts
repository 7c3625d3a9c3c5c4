/** Where the authority learns the clocks of the members' hosts, by which it judges and signs. */
import { AsyncLocalStorage } from "node:async_hooks";
import type { Skews } from "../../base/tls/clock-skew.ts";

export interface HostClocks {
  /** The skews of a recent observation; none if there was none. */
  known(): Skews;
  /** Like `known`, but asks the hosts if there was none. */
  read(): Promise<Skews>;
  /** Takes the skews of an observation. */
  note(skews: Skews): void;
}

const ofCommand = new AsyncLocalStorage<HostClocks>();

/** Whatever `work` signs is checked against these clocks, also where it opens the CA by itself. */
export const withHostClocks = <T>(clocks: HostClocks | undefined, work: () => T): T =>
  clocks === undefined ? work() : ofCommand.run(clocks, work);

export const hostClocksOf = ({ hostClocks }: { readonly hostClocks?: HostClocks }): HostClocks | undefined =>
  hostClocks ?? ofCommand.getStore();
