/** These requests end a repair: etcd's own answers must show that it has worked. */
import { asEtcdError, EtcdError } from "../../adapters/etcd/cluster.ts";
import { refusalIn } from "../../adapters/etcd/keys/error-names.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import type { RunWorld } from "../../world/upkeep-world.ts";
import type { Evidence, Expectation } from "../conformance/expectation.ts";
import { compareHashes, type HashComparison } from "../observe/hashes.ts";
import { healthDeadline } from "../observe/health.ts";
import { endpointsIn, reachableHost, type Observation } from "../observe/observation.ts";

/** Returns why a linearizable read fails, for each voter with a leader. A restore has a step of its own for that. */
export async function failedReads(
  { cluster }: RunWorld,
  { spec, goal }: Expectation<Connection>,
  observation: Observation,
): Promise<Evidence["failedReads"]> {
  if (goal !== "rebuilt" && goal !== "recovered") return undefined;
  const asking = endpointsIn(spec, observation).members.map(async ({ name, client }): Promise<[string, string][]> => {
    const endpoint = observation.etcd[name];
    if (endpoint?.state !== "serving" || endpoint.status.isLearner || endpoint.status.leaderId === "0") return [];
    const read = await cluster.member(client.url).proveQuorum(healthDeadline).catch(asEtcdError);
    // A start needs no credentials, so a refusal says nothing against it.
    return read instanceof EtcdError && refusalIn(read.message) === undefined ? [[name, read.message]] : [];
  });
  return Object.fromEntries((await Promise.all(asking)).flat());
}

/** A recovery and a restore compare the hashes in a step. */
export async function hashesAfterRebuild(
  { cluster, clock }: RunWorld,
  { spec, goal, rebuild }: Expectation<Connection>,
  observation: Observation,
): Promise<HashComparison | undefined> {
  if (goal !== "rebuilt" || rebuild === undefined) return undefined;
  return compareHashes(endpointsIn(spec, observation), cluster, clock);
}

/** Returns the rebuilt member if its hash differs. */
export function differingIn(
  hashes: HashComparison | undefined,
  { rebuild }: Expectation<Connection>,
): Evidence["differing"] {
  if (hashes === undefined || rebuild === undefined) return undefined;
  const { verdict, odd, majority } = hashes;
  return odd.includes(rebuild) || (verdict === "differ" && !majority) ? [rebuild] : [];
}

/** A recovery keeps the cluster ID that its survivor's data had when the run began. */
export function survivorsClusterId({ recovered }: Expectation<Connection>, before: Observation): string | undefined {
  const data = recovered?.record && reachableHost(before, recovered.record.survivor)?.data;
  return data?.kind === "member" ? data.clusterId : undefined;
}
