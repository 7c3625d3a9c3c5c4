/** The certificates with which a member's own machine or container would ask etcd. They stay in memory. */
import type { Host } from "../../../adapters/host/host.ts";
import { readableCertificates } from "../../../adapters/pki/leaf-certificate.ts";
import { Secret } from "../../../adapters/pki/secret.ts";
import type { Port } from "../../../base/tls/side.ts";
import type { Machines } from "../../../cluster-file/machines.ts";
import type { FoundTrust } from "../../../cluster-file/workload.ts";
import { certificatePathsOf, credentialsOf, type TlsSettings } from "../../../engine/observe/settings/credentials.ts";
import type { DiscoveredMember } from "./discovered-member.ts";
import { tlsSettingsOf } from "./member-certificates.ts";

type ReadFile = (path: string) => Promise<string | undefined>;

/** @returns undefined for a listener without TLS */
export async function readTrustBy(readFile: ReadFile, tls: TlsSettings, port: Port): Promise<FoundTrust | undefined> {
  const reading = certificatePathsOf(tls, port).map(async (path) => [path, await readFile(path)] as const);
  const texts = new Map(await Promise.all(reading));
  const credentials = credentialsOf(tls, port, (path) => readableCertificates(texts.get(path)));
  if (credentials === undefined) return undefined;
  if (credentials.isSelfMade === true) return { insecureSkipTlsVerify: true };
  const read = async (path: string | undefined): Promise<string | undefined> =>
    path === undefined ? undefined : (texts.get(path) ?? readFile(path));
  const [ca, cert, key] = await Promise.all([credentials.ca, credentials.cert, credentials.key].map(read));
  return { ca, cert, key: key === undefined ? undefined : new Secret(key) };
}

/** @throws QuorateError E_HOST_* */
export async function readTrustOn(
  host: Host,
  member: DiscoveredMember,
): Promise<Pick<Machines, "clientTrust" | "peerTrust">> {
  async function readFile(path: string): Promise<string | undefined> {
    let text = member.certificates[path] ?? "";
    if (text === "" && path.startsWith("/"))
      await host.act([{ do: "read-file", path, answer: (found) => (text = found) }]);
    return text === "" ? undefined : text;
  }
  const tls = tlsSettingsOf(member);
  const [clientTrust, peerTrust] = await Promise.all([
    readTrustBy(readFile, tls, "client"),
    readTrustBy(readFile, tls, "peer"),
  ]);
  return { clientTrust, peerTrust };
}
