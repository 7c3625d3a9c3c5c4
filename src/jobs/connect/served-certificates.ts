/** The certificates that a member's listeners present, trusted or not. */
import { servedCertificate } from "../../adapters/pki/served.ts";
import type { MemberEndpoint } from "../../cluster-file/connection.ts";
import type { ClientPem, ConnectionWorld } from "../../world/world.ts";

/**
 * The peer port is asked too, since a member that has had no quorum since its start answers only there.
 * @returns the leaves in PEM; empty when no listener presents one
 */
export async function readServedCertificates(
  { client, peer }: MemberEndpoint,
  identity: ClientPem | undefined,
  { through, peerThrough = through }: Pick<ConnectionWorld, "through" | "peerThrough">,
  timeoutMs: number,
): Promise<string> {
  const urls = [client, peer].flatMap((listener) => (listener?.url.startsWith("https:") ? [listener.url] : []));
  const leaves = urls.map(async (url) => {
    const address = addressOf(url);
    const socket = await (url === client.url ? through : peerThrough)?.(address).catch(() => null);
    if (socket === null) return "";
    const dialler = identity && { ca: "", ...identity };
    const { chain } = await servedCertificate(address.host, address.port, dialler, timeoutMs, socket);
    return chain[0] ?? "";
  });
  return (await Promise.all(leaves)).join("");
}

export function addressOf(url: string): { host: string; port: number } {
  const { hostname, port } = new URL(url);
  return { host: hostname.replace(/^\[|\]$/g, ""), port: port === "" ? 443 : Number(port) };
}
