/** What a cause of slowness accounts for. */
import type { Consequence } from "../../finding.ts";

/** Of a cause that is only suspected, or that cannot make every read wait as a slow network does. */
export const someWaiting: readonly Consequence[] = [{ id: "waiting-for-others" }];

/** All members wait for a slow one. */
export const waiting: readonly Consequence[] = [...someWaiting, { id: "slow-network" }];
