/** A member that does not respond uses up the deadline of its status, and that of its certificates. So both run at once. */
import { within } from "../../base/time/within.ts";
import { specBehind, type Connection, type MemberEndpoint } from "../../cluster-file/connection.ts";
import type { ServedEvidence } from "../../engine/diagnosis/evidence/api-evidence.ts";
import type { ConnectionWorld } from "../../world/world.ts";
import { portMs, presentedCertificates } from "./read-certificates.ts";

/** Gives the reading of these ports that has begun already, or else begins one. */
export type CertificateReader = (endpoint: MemberEndpoint) => Promise<ServedEvidence | undefined>;

const portsOf = ({ client, peer }: MemberEndpoint): string => `${client.url} ${peer?.url}`;

/** Begins to read the certificates of the members if `observing` takes longer than such a reading may. */
export function certificatesMeanwhile(
  connection: Connection,
  world: ConnectionWorld,
  observing: Promise<unknown>,
): CertificateReader {
  const readings = new Map<string, ReturnType<CertificateReader>>();
  const read: CertificateReader = (endpoint) => {
    const reading = readings.get(portsOf(endpoint)) ?? presentedCertificates(endpoint, world, portMs);
    readings.set(portsOf(endpoint), reading);
    return reading;
  };
  async function readIfLate(): Promise<void> {
    const end = await within(portMs, Promise.allSettled([observing]), "late");
    if (end !== "late") return;
    const members =
      specBehind(connection) === undefined ? await withListedPeers(connection, world) : connection.members;
    // Whoever asks for a reading gets its error.
    await Promise.allSettled(members.map(read));
  }
  void readIfLate();
  return read;
}

/** Only an endpoint that is a member's own URL gets a peer URL. Behind a forwarded port, that may lead elsewhere. */
async function withListedPeers({ members }: Connection, { cluster }: ConnectionWorld): Promise<MemberEndpoint[]> {
  const asking = members.map(async ({ client }) => cluster.member(client.url).memberList(portMs));
  const listing = await Promise.any(asking).catch(() => undefined);
  return members.map(({ name, client }) => {
    const url = listing?.members.find(({ clientUrls }) => clientUrls.includes(client.url))?.peerUrls[0];
    return { name, client, ...(url !== undefined && { peer: { url } }) };
  });
}
