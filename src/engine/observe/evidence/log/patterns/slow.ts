import type { LogPattern } from "../pattern.js";

export const slowPatterns: readonly LogPattern[] = [];
