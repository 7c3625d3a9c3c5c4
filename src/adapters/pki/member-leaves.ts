/** Issues a member's two certificates, each with the CA that is responsible for it. */
import type { KeyObject } from "node:crypto";
import type { Ca } from "./ca.ts";
import type { TrustContext } from "./ca-succession.ts";
import { certify, issueSet } from "./leaf.ts";
import type { Profile } from "./profile.ts";
import type { SetFiles } from "./sets.ts";

/** @returns a whole set, with new keys */
export async function issueMember(
  [server, peer]: readonly [server: Profile, peer: Profile],
  context: TrustContext & { readonly ca: Ca },
): Promise<SetFiles> {
  const { peerCa } = context;
  if (peerCa === undefined) return issueSet({ server, peer }, context);
  // One after the other, since each CA may ask for its passphrase.
  const forClients = await issueSet({ server }, context);
  const { "ca.pem": trusted = "", ...forPeers } = await issueSet({ peer }, { ...context, ca: peerCa });
  return { ...forClients, ...forPeers, "peer-ca.pem": trusted };
}

/**
 * @param profiles the server's, then the peer's
 * @param keys public keys, in the same order
 * @returns a set without its keys
 */
export async function certifyMember(
  profiles: readonly Profile[],
  keys: readonly KeyObject[],
  context: TrustContext & { readonly ca: Ca },
): Promise<SetFiles> {
  const { peerCa } = context;
  const count = peerCa === undefined ? 2 : 1;
  const { trusted, certificates } = await certify(profiles.slice(0, count), keys, context);
  const [server = "", peer = ""] = certificates;
  const files = { "ca.pem": trusted, "server.pem": server, "peer.pem": peer };
  if (peerCa === undefined) return files;
  const forPeers = await certify(profiles.slice(1), keys.slice(1), { ...context, ca: peerCa });
  return { ...files, "peer.pem": forPeers.certificates[0] ?? "", "peer-ca.pem": forPeers.trusted };
}
