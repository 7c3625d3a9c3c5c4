/** Collects the evidence for causes. Changes nothing. */
import { failureCodes, ifEtcdFails, type Member } from "../../../adapters/etcd/cluster.ts";
import { specBehind, type Connection } from "../../../cluster-file/connection.ts";
import { everyone, type Spec } from "../../../cluster-file/spec.ts";
import type { ConnectionWorld, World } from "../../../world/world.ts";
import { saysNoLeader } from "../../observe/failed-request.ts";
import { isFounder, withLineage } from "../../observe/founded-anew.ts";
import { isTimeout, type Observation } from "../../observe/observation.ts";
import { observeEndpoints, perMember, withLinks } from "../../observe/observe.ts";
import { withSource } from "../../observe/observe-source.ts";
import { questionFor } from "../../observe/question.ts";
import type { Observed } from "./of-observation.ts";

/** The request has had its time already, and a server that is not etcd answers at once. */
const probeMs = 1_000;
const metricsMs = 2_500;

/** Observes every host with its member's log, in one round trip each unless its data is to move. */
export const observeLogs = (spec: Spec, world: Pick<World, "host">): Promise<Observation["hosts"]> =>
  perMember(everyone(spec), async (member) => {
    const observed = await world.host(member.name).observe({ ...questionFor(spec, member, []), log: true });
    return withSource(spec, world, member.name, observed);
  });

/** Adds quorate's own certificates to what was observed, and without a cluster file what listens at silent ports. */
export async function gatherLogin(
  spec: Connection,
  { authority, cluster }: Pick<ConnectionWorld, "authority" | "cluster">,
  observation: Observed["observation"],
): Promise<Observed> {
  const identity = await authority.storedClient();
  const led = await perMember(spec.members, async ({ name, client }) => {
    const endpoint = observation.etcd[name];
    if (endpoint?.state !== "silent" || endpoint.code !== failureCodes.loginStalled) return undefined;
    return saysNoLeader(endpoint) ? false : hasLeader(cluster.member(endpoint.url ?? client.url));
  });
  const client = identity && { ca: identity.ca, cert: identity.cert };
  const observed: Observed = { spec, observation, led, client, own: authority.ownCertificate?.() };
  const hasFile = specBehind(spec) !== undefined;
  const listeners = await perMember(spec.members, async ({ name, client }) => {
    const endpoint = observation.etcd[name];
    if (endpoint?.state !== "silent" || !deservesProbe(endpoint, observation.etcd)) return undefined;
    if (isFounder(endpoint)) return undefined;
    // A cluster file has the right ports, so only a timeout beside a host that may be on leaves a question.
    if (hasFile && (!isTimeout(endpoint) || observation.hosts[name]?.reach === "unreachable")) return undefined;
    const listener = await cluster.listenerAt?.(endpoint.url ?? client.url, probeMs);
    // A peer port closes after the handshake too. Any other closing there is the refusal of a certificate.
    if (endpoint.isAfterHandshake === true) return listener === "peer-port" ? listener : undefined;
    return hasFile && listener !== "dropping" ? undefined : listener;
  });
  return { ...observed, listeners };
}

/** A login waits both for a quorum and for the hash of the password. Metrics need no login, and tell which it was. */
async function hasLeader(member: Member): Promise<boolean | undefined> {
  const metrics = await member.metrics?.(metricsMs).catch(ifEtcdFails(undefined));
  const value = metrics?.values.get("etcd_server_has_leader");
  return value === undefined ? undefined : value === 1;
}

/** Whether the port may tell more than the failure does, and is worth the wait. */
function deservesProbe(silence: { readonly kind: string; readonly code?: string }, all: Observation["etcd"]): boolean {
  const { kind, code = "" } = silence;
  if (kind === "refused" || code === failureCodes.loginStalled || /CERT|UNABLE_TO|UNKNOWN_CA/.test(code)) return false;
  const hasAnswer = Object.values(all).some((one) => one.state !== "silent" || one.code === failureCodes.loginStalled);
  return !isTimeout(silence) || !hasAnswer;
}

/** Observes all members, their connections, and the logs on all hosts. Never rejects because of a host or member. */
export async function gatherEvidence(spec: Spec, world: World): Promise<Observed> {
  const at = world.clock.now();
  const [hosts, etcd] = await Promise.all([observeLogs(spec, world), observeEndpoints(spec, world)]);
  const observation = await withLinks(spec, world, await withLineage(spec, world, { at, hosts, etcd, trust: {} }));
  const peerTlsErrors = Object.fromEntries(
    spec.members.map(({ name, peer }) => [name, world.cluster.peerTlsError(peer.url)]),
  );
  return { ...(await gatherLogin(spec, world, observation)), peerTlsErrors };
}
