import type { LogPattern } from "../pattern.js";

export const clientsPatterns: readonly LogPattern[] = [];
