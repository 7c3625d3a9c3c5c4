import type { LogPattern } from "../pattern.js";

export const spacePatterns: readonly LogPattern[] = [];
