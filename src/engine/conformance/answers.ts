/** After a rebuild or a recovery, every voter answers a linearizable read as a member of the expected cluster. */
import { servingIn } from "../observe/observation.ts";
import { deviates, transient, type Deviation } from "./deviation.ts";
import type { Evidence } from "./expectation.ts";

export function repairDeviations({ observation, failedReads = {}, survivorsClusterId }: Evidence): Deviation[] {
  const strangers = servingIn(observation.etcd).filter(
    ({ status }) => survivorsClusterId !== undefined && status.clusterId !== survivorsClusterId,
  );
  return [
    ...strangers.map(({ name, status }) => deviates(name, `cluster ${survivorsClusterId}`, status.clusterId)),
    ...Object.entries(failedReads).map(([name, why]) => transient(deviates(name, "a linearizable read", why))),
  ];
}
