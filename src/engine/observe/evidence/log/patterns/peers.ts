import type { LogPattern } from "../pattern.js";

export const peersPatterns: readonly LogPattern[] = [];
