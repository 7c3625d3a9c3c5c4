import type { Judge } from "../finding.js";

export const clientsJudges: readonly Judge[] = [];
