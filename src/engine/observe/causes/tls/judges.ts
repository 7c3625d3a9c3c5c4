import type { Judge } from "../finding.js";

export const tlsJudges: readonly Judge[] = [];
