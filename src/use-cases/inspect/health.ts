/** Checks that use only the members' API. They change nothing and issue no certificate. */
import { QuorateError } from "../../base/errors/errors.js";
import { compareHashes, type HashComparison } from "../../engine/observe/hashes.js";
import { proveHealth, type Endpoints, type Health } from "../../engine/observe/health.js";
import { endpointsIn, servingUrl, type EndpointObservation } from "../../engine/observe/observation.js";
import { observeEndpoint, perMember, withPublished } from "../../engine/observe/observe.js";
import { withFormer } from "../../cluster-file/former-members.js";
import type { Spec } from "../../cluster-file/spec.js";
import type { ClientIdentity } from "../../adapters/pki/authority.js";
import type { World } from "../../world/world.js";

/** The members' API, from `openClusterApi` or `openWorld`. */
type Api = Pick<World, "cluster" | "authority" | "ledger" | "clock">;

/**
 * Ask every member for a linearizable read, its status and the alarms.
 * @param deadline milliseconds per member
 * @throws QuorateError E_NOT_SERVING when there is no client certificate yet, as before the first `up`
 */
export async function health(spec: Spec, api: Api, deadline?: number): Promise<Health> {
  await demandClient(spec, api);
  const proved = await proveHealth(spec, api.cluster, deadline);
  const silent = proved.members.filter(({ status }) => status === undefined);
  const elsewhere = await endpointsElsewhere(spec, api, silent);
  const found = elsewhere === undefined ? proved : await proveHealth(elsewhere, api.cluster, deadline);
  if (found.healthy) return found;
  const { verdictOnHealth } = await import("./health-verdict.js");
  return { ...found, verdict: await verdictOnHealth(spec, api, found, deadline) };
}

/**
 * Compare the hash of every member's keys at one revision.
 * @throws QuorateError E_NOT_SERVING when there is no client certificate yet, as before the first `up`
 */
export async function hashCheck(spec: Spec, api: Api): Promise<HashComparison> {
  await demandClient(spec, api);
  const compared = await compareHashes(spec, api.cluster, api.clock);
  const silent = compared.members.filter(({ memberId }) => memberId === undefined);
  const elsewhere = await endpointsElsewhere(spec, api, silent);
  return elsewhere === undefined ? compared : compareHashes(elsewhere, api.cluster, api.clock);
}

/**
 * Members that do not answer at their URL in the cluster file are tried at those in the member list and the records.
 * @returns undefined when no member serves at another URL
 */
async function endpointsElsewhere(
  spec: Spec,
  { cluster, ledger, clock }: Api,
  silent: readonly { readonly name: string }[],
): Promise<Endpoints | undefined> {
  if (silent.length === 0) return undefined;
  const silence: EndpointObservation = { state: "silent", why: "it does not answer", kind: "unreachable" };
  const etcd = await perMember(spec.members, async ({ name, client }) =>
    silent.some((one) => one.name === name) ? silence : observeEndpoint(cluster.member(client.url)),
  );
  const answered = { at: clock.now(), hosts: {}, trust: {}, etcd };
  const found = await withPublished(withFormer(spec, await ledger.knownMembers()), { cluster }, answered);
  const isElsewhere = spec.members.some((member) => servingUrl(found, member) !== member.client.url);
  return isElsewhere ? endpointsIn(spec, found) : undefined;
}

/**
 * quorate's own client certificate from its records; undefined for a plaintext cluster.
 * @throws QuorateError E_NOT_SERVING when there is none yet, as before the first `up`
 */
export async function demandClient(
  spec: Spec,
  { authority }: Pick<World, "authority">,
): Promise<ClientIdentity | undefined> {
  const identity = await authority.storedClient();
  if (spec.tls === undefined || identity !== undefined) return identity;
  throw new QuorateError("E_NOT_SERVING", `${spec.name} has no client certificate here yet`, {
    next: "create the cluster with `quorate up`",
  });
}
