import type { LogPattern } from "../pattern.js";

export const lifePatterns: readonly LogPattern[] = [];
