/** The evidence of every recorded trial, for tests that change it. */
import type { ClusterEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { recordings } from "./trials/recordings.ts";

export interface Look {
  readonly name: string;
  readonly evidence: ClusterEvidence;
}

export const everyLook = (): Look[] =>
  recordings().flatMap(({ trial, bundles }) =>
    Object.entries(bundles).map(([look, bundle]) => ({
      name: `${trial} (${look})`,
      evidence: (JSON.parse(bundle) as { evidence: ClusterEvidence }).evidence,
    })),
  );
