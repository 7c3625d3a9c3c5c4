/** After a rebuild or a recovery, every voter answers a linearizable read as a member of the expected cluster. */
import { servingIn } from "../observe/observation.js";
import { deviates, transient, type Deviation } from "./deviation.js";
import type { Evidence } from "./expectation.js";

export function repairDeviations({ observation, failedReads = {}, survivorsClusterId }: Evidence): Deviation[] {
  const strangers = servingIn(observation.etcd).filter(
    ({ status }) => survivorsClusterId !== undefined && status.clusterId !== survivorsClusterId,
  );
  return [
    ...strangers.map(({ name, status }) => deviates(name, `cluster ${survivorsClusterId}`, status.clusterId)),
    ...Object.entries(failedReads).map(([name, why]) => transient(deviates(name, "a linearizable read", why))),
  ];
}
