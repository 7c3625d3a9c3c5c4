import type { Judge } from "../finding.js";

export const endingJudges: readonly Judge[] = [];
