/** Reads the keys after a repair. A member that has lost values passes every other check, and crashes at this one. */
import type { Connection } from "../../cluster-file/connection.ts";
import { asEtcdError, EtcdError, type Cluster } from "../../adapters/etcd/cluster.ts";
import { refusalIn } from "../../adapters/etcd/keys/error-names.ts";
import type { Evidence, Expectation } from "../conformance/expectation.ts";
import { servingUrl, type Observation } from "../observe/observation.ts";
import type { Goal } from "../plan/plan.ts";

const repairs: readonly Goal[] = ["compacted", "defragmented", "writable", "rebuilt", "recovered", "restored"];

/** Milliseconds. A large database is read only in part. */
const reading = { deadline: 30_000, forMs: 3_000 };

export async function unreadable(
  cluster: Cluster,
  { spec, goal }: Expectation<Connection>,
  { etcd }: Observation,
): Promise<Evidence["unreadable"]> {
  if (!repairs.includes(goal)) return undefined;
  const failures = await Promise.all(
    spec.members.map(async (member): Promise<[string, string][]> => {
      const endpoint = etcd[member.name];
      if (endpoint?.state !== "serving" || endpoint.status.isLearner) return [];
      const storedBytes = endpoint.status.dbSizeInUse;
      const read = await cluster
        .member(servingUrl({ etcd }, member))
        .readKeys?.({ ...reading, storedBytes })
        .catch(asEtcdError);
      // Restored data has the users of its backup, and a start needs no login that may read keys.
      return read instanceof EtcdError && refusalIn(read.message) === undefined ? [[member.name, read.message]] : [];
    }),
  );
  return Object.fromEntries(failures.flat());
}
