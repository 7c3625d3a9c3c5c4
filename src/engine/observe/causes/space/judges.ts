import type { Judge } from "../finding.js";

export const spaceJudges: readonly Judge[] = [];
