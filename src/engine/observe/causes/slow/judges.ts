import type { Judge } from "../finding.js";

export const slowJudges: readonly Judge[] = [];
