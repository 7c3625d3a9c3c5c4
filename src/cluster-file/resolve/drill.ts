import { faults, type DrillSpec } from "../drill.ts";
import { parseDuration } from "../quantities.ts";
import type { ClusterFile } from "../shape/schema.ts";

export const resolveDrill = (written: NonNullable<ClusterFile["drill"]>): DrillSpec => ({
  everyMs: parseDuration(written.every) ?? 0,
  faults: [...new Set(written.faults ?? faults)],
});
