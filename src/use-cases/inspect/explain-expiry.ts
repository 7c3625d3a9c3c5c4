/** Members whose certificates have expired look like a cluster without a quorum to a command that only asks them. */
import type { Endpoint, MemberSpec, Spec } from "../../cluster-file/spec.js";
import { QuorateError } from "../../base/errors/errors.js";
import { certificatesIn, validityOf } from "../../adapters/pki/pem.js";
import { servedCertificate } from "../../adapters/pki/served.js";
import type { World } from "../../world/world.js";

type Api = Pick<World, "authority" | "through" | "clock">;

/** Milliseconds for a listener to show its certificate. */
const dialTimeoutMs = 2_000;

/** @returns E_CERT_EXPIRED in place of E_NO_QUORUM if a quorum of members presents expired certificates; else `failure` */
export async function explainExpiry(failure: unknown, spec: Spec, api: Api): Promise<unknown> {
  if (spec.tls === undefined || !(failure instanceof QuorateError) || failure.code !== "E_NO_QUORUM") return failure;
  const answers = await Promise.all(spec.members.map((member) => hasExpired(member, api)));
  const expired = spec.members.filter((_, index) => answers[index]);
  if (expired.length * 2 <= spec.members.length) return failure;
  const anchors = await api.authority.trustAnchors();
  const isCa = anchors.expired !== undefined;
  const replace =
    spec.tls.ca.kind === "own" ? "run `quorate certs rotate-ca`" : "name a valid CA, and run `quorate up`";
  const renew = `${spec.tls.supplied === undefined ? "" : "replace the supplied files, and "}run \`quorate certs renew\``;
  const message = `the certificates of ${expired.map(({ name }) => name).join(", ")} have expired${isCa ? ", and so has the CA" : ""}`;
  return new QuorateError("E_CERT_EXPIRED", message, { next: isCa ? replace : renew, cause: failure });
}

/** A member that has had no quorum since its start answers only at its peer port. */
async function hasExpired({ client, peer }: MemberSpec, api: Api): Promise<boolean> {
  const ends = await Promise.all([readServedEnd(client, api), readServedEnd(peer, api)]);
  return ends.some((end) => end !== undefined && end < api.clock.now());
}

/** @returns when a listener's certificate ends, in milliseconds since the epoch; undefined if it shows none */
async function readServedEnd(endpoint: Endpoint, { authority, through }: Api): Promise<number | undefined> {
  const { address: host, port, url } = endpoint;
  const socket = await through?.({ host, port }).catch(() => undefined);
  const [pem] = (await servedCertificate(host, port, await authority.storedClient(), dialTimeoutMs, socket)).chain;
  const [leaf] = pem === undefined ? [] : certificatesIn(pem, url);
  return leaf && validityOf(leaf).notAfter.getTime();
}
