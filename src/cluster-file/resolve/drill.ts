import { faults, type DrillSpec } from "../drill.js";
import { parseDuration } from "../quantities.js";
import type { ClusterFile } from "../shape/schema.js";

export const resolveDrill = (written: NonNullable<ClusterFile["drill"]>): DrillSpec => ({
  everyMs: parseDuration(written.every) ?? 0,
  faults: [...new Set(written.faults ?? faults)],
});
