import type { LogPattern } from "../pattern.js";

export const endingPatterns: readonly LogPattern[] = [];
