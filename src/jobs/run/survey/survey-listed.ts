/** The survey of a cluster of which only endpoints are known. Its members are those of etcd's member list. */
import { byHand, quorate } from "../../../base/errors/advice.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { compareVersions, oldestFirst } from "../../../base/versions/versions.ts";
import type { Connection } from "../../../cluster-file/connection.ts";
import { servingIn, type ListedObservation } from "../../../engine/observe/observation.ts";
import { observeListed, servingVoters } from "../../../engine/observe/observe-listed.ts";
import type { UpkeepWorld } from "../../../world/upkeep-world.ts";
import type { Survey } from "./survey.ts";

/** Earlier versions report neither the size in use nor how far a member has applied its log. */
const oldestVersion = "3.4.0";

/**
 * Changes nothing. The members of its `spec` are the voters that serve, so that no request goes to an advertised URL at
 * which something else may listen.
 * @throws QuorateError E_AUTH_REFUSED, E_NOT_SEEN, E_NOT_SERVING, E_USAGE
 */
export async function surveyListed(connection: Connection, world: UpkeepWorld): Promise<Survey<Connection>> {
  const found = await observeListed(connection, world);
  demandOneCluster(found);
  const observation = await preferAdvertised(connection, world, found);
  const running = oldestFirst(servingIn(observation.etcd).map(({ status }) => status.version));
  const [oldest = oldestVersion] = running;
  if (compareVersions(oldest, oldestVersion) < 0)
    throw new QuorateError("E_NOT_SEEN", `etcd ${oldest} does not report what the guards of this command need`, {
      expected: "etcd 3.4 or newer",
      next: "use etcdctl of that version, or move the data to a current cluster",
    });
  return {
    spec: { ...connection, members: servingVoters(observation) },
    observation,
    version: running.at(-1) ?? "",
    versionSource: "what the cluster runs",
    versions: [],
    hops: [],
    formed: undefined,
    from: undefined,
    saved: [],
    warnings: [],
    pathWarnings: [],
    blocked: undefined,
  };
}

function demandOneCluster({ etcd, listed }: ListedObservation): void {
  const unmatched = Object.entries(listed?.unmatched ?? {});
  const all = [...Object.entries(etcd), ...unmatched];
  const clusters = new Set(servingIn(Object.fromEntries(all)).map(({ status }) => status.clusterId));
  if (clusters.size > 1)
    throw new QuorateError("E_USAGE", `the endpoints belong to different clusters: ${[...clusters].join(", ")}`, {
      next: "name the endpoints of one cluster",
    });
  for (const [where, endpoint] of all)
    if (endpoint.state === "denied")
      throw new QuorateError("E_AUTH_REFUSED", endpoint.why, {
        where,
        next: "check --user and its password, or --cert; the user needs the role root",
      });
  if (listed?.listing !== undefined || listed?.isHidden === true) return;
  const reasons = unmatched.map(([url, endpoint]) => ("why" in endpoint ? endpoint.why : `${url}: no member list`));
  throw new QuorateError("E_NOT_SERVING", "no endpoint returns the list of members", {
    found: reasons.join("\n"),
    remedies: [byHand`see ${quorate("health")}, which names the cause`],
  });
}

/** An endpoint may be a balancer. Where advertised URLs can be dialled, each member is asked at its own. */
async function preferAdvertised(
  connection: Connection,
  world: UpkeepWorld,
  found: ListedObservation,
): Promise<ListedObservation> {
  const voters = servingVoters(found);
  const direct = voters.filter(({ name, client }) => found.listed?.entries[name]?.clientUrls.includes(client.url));
  if (direct.length === 0 || direct.length === voters.length) return found;
  const again = await observeListed({ ...connection, members: direct }, world);
  if (servingVoters(again).length < voters.length || again.listed === undefined) return found;
  return { ...again, listed: { ...again.listed, unmatched: found.listed?.unmatched ?? {} } };
}
