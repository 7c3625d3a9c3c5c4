/** The rare observations of a cluster that has only endpoints. */
import type { X509Certificate } from "node:crypto";
import { compareHashes } from "../../../engine/observe/hashes.ts";
import type { SeenMembers } from "../../../engine/observe/identify-members.ts";
import { observeEndpoints } from "../../../jobs/watch/hosts.ts";
import type { ConnectionWorld } from "../../../world/world.ts";
import type { CertificateState, HashState } from "../state.ts";
import type { HostsState } from "./hosts.ts";

/** Advice and certificates. There is no plan, and nothing is known of hosts. */
export async function observeWithoutHosts(seen: SeenMembers, world: ConnectionWorld): Promise<HostsState> {
  const { certificates: found, advice } = await observeEndpoints(seen, world);
  const certificates = [
    ...[...found.served].map(([member, leaf]) => certificateState(`${member} server`, leaf, "served")),
    ...(found.client === undefined ? [] : [certificateState("client", found.client, "this machine")]),
    ...found.issuers.map((ca) => certificateState("ca", ca, "this machine")),
  ];
  const isAnySeen = found.served.size > 0 || hasAnswer(seen);
  return {
    // While nothing answers, an alert about a certificate must not end.
    certificates: isAnySeen ? certificates : undefined,
    advice,
    hosts: {},
    plan: undefined,
    transient: false,
    error: undefined,
  };
}

const hasAnswer = ({ observation }: SeenMembers): boolean =>
  Object.values(observation.etcd).some(({ state }) => state !== "silent");

const certificateState = (use: string, certificate: X509Certificate, place: string): CertificateState => ({
  use,
  serial: certificate.serialNumber.toLowerCase(),
  subject: (certificate.subject ?? "").replaceAll("\n", ", "),
  notBefore: Date.parse(certificate.validFrom),
  notAfter: Date.parse(certificate.validTo),
  revoked: false,
  places: [place],
});

/** Only members that have answered with their ID are compared: another etcd may answer at the URL of the others. */
export async function compareSeenMembers(seen: SeenMembers, world: ConnectionWorld): Promise<HashState> {
  const { connection, observation, listing } = seen;
  const members = connection.members.filter(({ name }) => {
    const endpoint = observation.etcd[name];
    return endpoint?.state === "serving" && endpoint.status.clusterId === listing?.clusterId;
  });
  if (members.length === 0) return { verdict: "open", odd: [] };
  const { verdict, revision, odd } = await compareHashes({ members }, world.cluster, world.clock);
  const isWhole = members.length === listing?.members.length;
  return { verdict: verdict === "equal" && !isWhole ? "open" : verdict, revision: revision?.toString(), odd };
}
