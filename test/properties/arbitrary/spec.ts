import * as fc from "fast-check";
import type { Spec } from "../../../src/cluster-file/spec.ts";
import { sampleSpec, type SampleSpecOptions } from "../../fake/sample-spec.ts";

/** Versions whose flags differ. */
export const versions = ["3.4.23", "3.5.2", "3.5.30", "3.6.14"] as const;

export const anySpec: fc.Arbitrary<Spec> = fc
  .record({
    name: fc.constantFrom("tutorial", "k8s", "a-b.c"),
    members: fc.integer({ min: 1, max: 5 }),
    tls: fc.boolean(),
    kind: fc.constantFrom("systemd" as const, "process" as const),
    version: fc.constantFrom(...versions),
    settings: fc.constantFrom<Spec["etcd"]["settings"]>(
      {},
      { "quota-backend-bytes": "8589934592" },
      { "heartbeat-interval": "50", "election-timeout": "500" },
    ),
    keysOn: fc.constantFrom("operator" as const, "host" as const),
    wal: fc.boolean(),
    former: fc.constantFrom(0, 0, 0, 1, 2),
  })
  .map(leftBy);

/** A cluster file from which members were removed. @param former their number */
export function leftBy({ members = 3, former, ...options }: SampleSpecOptions & { readonly former: number }): Spec {
  const spec = sampleSpec({ ...options, members: members + former });
  return { ...spec, members: spec.members.slice(0, members), former: spec.members.slice(members) };
}
