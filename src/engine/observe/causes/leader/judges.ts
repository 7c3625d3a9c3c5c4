import type { Judge } from "../finding.js";

export const leaderJudges: readonly Judge[] = [];
