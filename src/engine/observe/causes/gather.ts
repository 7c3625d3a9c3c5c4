/** Collects the evidence for causes. Changes nothing. */
import type { Connection } from "../../../cluster-file/connection.js";
import { everyone, type Spec } from "../../../cluster-file/spec.js";
import type { ConnectionWorld, World } from "../../../world/world.js";
import type { Observation } from "../observation.js";
import { observeEndpoints, perMember, withLinks } from "../observe.js";
import { questionFor } from "../question.js";
import type { Evidence } from "./cause.js";

/** Observes every host with its member's log, in one round trip each. */
export const observeLogs = (spec: Spec, world: Pick<World, "host">): Promise<Observation["hosts"]> =>
  perMember(everyone(spec), (member) =>
    world.host(member.name).observe({ ...questionFor(spec, member, []), log: true }),
  );

/** Adds quorate's own certificates to what was observed. */
export async function gatherLogin<Known extends Connection>(
  spec: Known,
  { authority }: Pick<ConnectionWorld, "authority">,
  observation: Evidence["observation"],
): Promise<Evidence<Known>> {
  const identity = await authority.storedClient();
  return { spec, observation, client: identity && { ca: identity.ca, cert: identity.cert } };
}

/** Observes all members, their connections, and the logs on all hosts. Never rejects because of a host or member. */
export async function gatherEvidence(spec: Spec, world: World): Promise<Evidence> {
  const at = world.clock.now();
  const [hosts, etcd] = await Promise.all([observeLogs(spec, world), observeEndpoints(spec, world)]);
  const observation = await withLinks(spec, world, { at, hosts, etcd, trust: {} });
  const peerTlsErrors = Object.fromEntries(
    spec.members.map(({ name, peer }) => [name, world.cluster.peerTlsError(peer.url)]),
  );
  return { ...(await gatherLogin(spec, world, observation)), peerTlsErrors };
}
