/** What a measured cause of slowness accounts for. */
import type { Consequence } from "../finding.js";

/** All members wait for a slow one. */
export const waiting: readonly Consequence[] = [{ id: "waiting-for-others" }, { id: "slow-network" }];
