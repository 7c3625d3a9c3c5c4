/** Checks that use only the members' API. They change nothing and issue no certificate. */
import { byHand, quorate } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { ConnectionHealth } from "../../engine/observe/endpoint-health.ts";
import { compareHashes, type HashComparison } from "../../engine/observe/hashes.ts";
import { isSound, proveHealth, type Endpoints } from "../../engine/observe/health.ts";
import { endpointsIn, servingUrl, type EndpointObservation } from "../../engine/observe/observation.ts";
import { observeEndpoint, perMember, withPublished } from "../../engine/observe/observe.ts";
import { withFormer } from "../../cluster-file/former-members.ts";
import { needsRecordedClient, specBehind, type Connection } from "../../cluster-file/connection.ts";
import type { ConnectionWorld } from "../../world/world.ts";

/** The members' API, from `openClusterApi` or `openWorld`. */
type Api = Pick<ConnectionWorld, "cluster" | "authority" | "ledger" | "clock">;

/**
 * Ask every member for its status, a linearizable read and a proposal.
 * @param deadline milliseconds per member
 * @throws QuorateError E_NOT_SERVING when there is no client certificate yet, as before the first `up`
 */
export async function health(connection: Connection, api: Api, deadline?: number): Promise<ConnectionHealth> {
  if (specBehind(connection) === undefined)
    return (await import("./endpoint-checks.ts")).endpointHealth(connection, api, deadline);
  await demandClient(connection, api);
  const proved = await proveHealth(connection, api.cluster, deadline);
  const silent = proved.members.filter(({ status }) => status === undefined);
  const elsewhere = await endpointsElsewhere(connection, api, silent);
  const found = elsewhere === undefined ? proved : await proveHealth(elsewhere, api.cluster, deadline);
  if (await isSound(found, api.cluster)) return found;
  const { verdictOnHealth } = await import("./health-verdict.ts");
  return { ...found, verdict: await verdictOnHealth(connection, api, found, deadline) };
}

/**
 * Compare the hash of every member's keys at one revision.
 * @throws QuorateError E_NOT_SERVING when there is no client certificate yet, as before the first `up`
 */
export async function hashCheck(connection: Connection, api: Api): Promise<HashComparison> {
  if (specBehind(connection) === undefined)
    return (await import("./endpoint-checks.ts")).endpointHashes(connection, api);
  await demandClient(connection, api);
  const compared = await compareHashes(connection, api.cluster, api.clock);
  const silent = compared.members.filter(({ memberId }) => memberId === undefined);
  const elsewhere = await endpointsElsewhere(connection, api, silent);
  return elsewhere === undefined ? compared : compareHashes(elsewhere, api.cluster, api.clock);
}

/**
 * Members that do not answer at their URL in the cluster file are tried at those in the member list and the records.
 * @returns undefined when no member serves at another URL
 */
async function endpointsElsewhere(
  connection: Connection,
  { cluster, ledger, clock }: Api,
  silent: readonly { readonly name: string }[],
): Promise<Endpoints | undefined> {
  const spec = specBehind(connection);
  if (silent.length === 0 || spec === undefined) return undefined;
  const silence: EndpointObservation = { state: "silent", why: "it does not answer", kind: "unreachable" };
  const etcd = await perMember(connection.members, async ({ name, client }) =>
    silent.some((one) => one.name === name) ? silence : observeEndpoint(cluster.member(client.url)),
  );
  const answered = { at: clock.now(), hosts: {}, trust: {}, etcd };
  const found = await withPublished(withFormer(spec, (await ledger?.knownMembers()) ?? []), { cluster }, answered);
  const isElsewhere = connection.members.some((member) => servingUrl(found, member) !== member.client.url);
  const endpoints = endpointsIn(connection, found);
  // A process on another member's data publishes its own URL for that member. It must not answer for both.
  const areDistinct = new Set(endpoints.members.map(({ client }) => client.url)).size === endpoints.members.length;
  return isElsewhere && areDistinct ? endpoints : undefined;
}

/**
 * quorate's own client certificate; undefined when the connection needs none.
 * @throws QuorateError E_NOT_SERVING when there is none yet, as before the first `up`
 */
export async function demandClient<Identity>(
  connection: Connection,
  { authority }: { readonly authority: { storedClient(): Promise<Identity | undefined> } },
): Promise<Identity | undefined> {
  const identity = await authority.storedClient();
  if (!needsRecordedClient(connection) || identity !== undefined) return identity;
  throw new QuorateError("E_NOT_SERVING", `${connection.name} has no client certificate here yet`, {
    remedies: [byHand`create the cluster with ${quorate("up")}`],
  });
}
