/** The only list of the patterns of etcd's log. A line counts for every kind that matches it. */
import type { LogPattern } from "./pattern.ts";
import { endingPatterns } from "./patterns/ending.ts";
import { lifePatterns } from "./patterns/life.ts";
import { loginPatterns } from "./patterns/logins.ts";
import { peersPatterns } from "./patterns/peers.ts";
import { setupPatterns } from "./patterns/setup.ts";
import { slowPatterns } from "./patterns/slow.ts";
import { spacePatterns } from "./patterns/space.ts";
import { supervisorPatterns } from "./patterns/supervisors.ts";
import { unitPatterns } from "./patterns/unit.ts";
import { namedWarnings } from "./patterns/warnings.ts";

export const everyPattern: readonly LogPattern[] = [
  ...lifePatterns,
  ...endingPatterns,
  ...peersPatterns,
  ...spacePatterns,
  ...setupPatterns,
  ...slowPatterns,
  ...supervisorPatterns,
  ...unitPatterns,
  ...loginPatterns,
  ...Object.entries(namedWarnings).map(([kind, texts]) => ({ kind, texts, isGeneral: true })),
];
