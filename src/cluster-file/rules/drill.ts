/** Scheduled drills. */
import { faults } from "../drill.ts";
import type { Problem } from "../problem.ts";
import type { Candidate } from "../resolve/resolve.ts";

const problem = (field: string, message: string, expected: string, found = "none"): Problem => ({
  ...{ code: "E_SPEC", path: ["drill", field], message, expected, found },
});

export const drill = ({ spec, file }: Candidate): (Problem | undefined)[] => [
  spec.drill !== undefined && spec.drill.everyMs < 60_000
    ? problem("every", "the cluster would have no time between two drills", "at least 1m", file.drill?.every)
    : undefined,
  spec.drill?.faults.length === 0 ? problem("faults", "a drill needs a fault", faults.join(", ")) : undefined,
];
