/** The certificates of a member: those that its listeners present, or else those in its files. */
import type { X509Certificate } from "node:crypto";
import type { Reachable } from "../../adapters/host/host.ts";
import { within } from "../../base/time/within.ts";
import type { MemberEndpoint } from "../../cluster-file/connection.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { described } from "../../engine/diagnosis/evidence/certificates.ts";
import type { CertificateEvidence, ServedEvidence } from "../../engine/diagnosis/evidence/api-evidence.ts";
import { trustPaths } from "../../engine/observe/question.ts";
import type { ConnectionWorld } from "../../world/world.ts";
import { addressOf, readServedCertificates } from "../connect/served-certificates.ts";
import { certificatesInPem } from "../../base/tls/parse.ts";
import { isSignedBy } from "../../base/tls/issuer.ts";

/** For a handshake, or for one request to a port. */
export const portMs = 2_000;

/** @returns undefined when no listener presents one */
export async function presentedCertificates(
  { name, client, peer }: MemberEndpoint,
  { authority, through, peerThrough }: ConnectionWorld,
  deadlineMs: number,
): Promise<ServedEvidence | undefined> {
  const identity = await authority.storedClient();
  const [ofClient, ofPeer] = await Promise.all(
    [client, peer].map(async (listener) => {
      if (listener === undefined || !URL.canParse(listener.url)) return undefined;
      // The login to a host does not count against the deadline.
      const route =
        listener === peer && listener.url.startsWith("https:")
          ? await peerThrough?.(addressOf(listener.url)).catch(() => undefined)
          : undefined;
      const routes = route === undefined ? { through } : { through: async () => route };
      // A tunnel to a host that is gone takes longer to fail.
      const reading = readServedCertificates({ name, client: listener }, identity, routes, deadlineMs);
      const pem = await within(deadlineMs, reading, "");
      return certificatesInPem(pem)[0];
    }),
  );
  if (ofClient === undefined && ofPeer === undefined) return undefined;
  const isIssuer = (ca: X509Certificate): boolean =>
    [ofClient, ofPeer].some((leaf) => leaf !== undefined && isSignedBy(leaf, ca));
  return {
    client: ofClient && described(ofClient),
    peer: ofPeer && described(ofPeer),
    authorities: certificatesInPem(identity?.ca).filter(isIssuer).map(described),
  };
}

/** The presented certificates, completed from the files of the member's host. */
export function withInstalled(
  presented: ServedEvidence | undefined,
  spec: Spec,
  member: MemberSpec,
  { texts }: Reachable,
): ServedEvidence | undefined {
  const paths = trustPaths(spec, member).texts;
  const inFile = (path = ""): CertificateEvidence[] => certificatesInPem(texts[path]).map(described);
  const authorities = [...inFile(paths.ca), ...inFile(paths.peerCa)];
  if (authorities.length === 0) return presented;
  return {
    client: presented?.client ?? inFile(paths.server)[0],
    peer: presented?.peer ?? inFile(paths.peer)[0],
    authorities,
  };
}
