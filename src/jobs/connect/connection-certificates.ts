/** The certificates that a connection alone shows: those of the members' client ports, its own, and their CAs. */
import type { X509Certificate } from "node:crypto";
import { healthDeadline } from "../../engine/observe/health.ts";
import type { SeenMembers } from "../../engine/observe/identify-members.ts";
import type { ConnectionWorld } from "../../world/world.ts";
import { readServedCertificates } from "./served-certificates.ts";
import { certificatesInPem } from "../../base/tls/parse.ts";
import { isSignedBy } from "../../base/tls/issuer.ts";

export interface ConnectionCertificates {
  /** By member. One that was not seen, or has no TLS, has none. */
  readonly served: ReadonlyMap<string, X509Certificate>;
  readonly client: X509Certificate | undefined;
  /** Of the trusted CAs, only those that have issued one of the others: a bundle may keep expired ones. */
  readonly issuers: readonly X509Certificate[];
}

export async function connectionCertificates(
  { connection, observation }: SeenMembers,
  { authority }: Pick<ConnectionWorld, "authority">,
): Promise<ConnectionCertificates> {
  const identity = await authority.storedClient();
  const asked = connection.members.filter(({ name }) => observation.unseen?.[name] === undefined);
  const found = await Promise.all(
    asked.map(async ({ name, client }) => {
      const endpoint = observation.etcd[name];
      if (endpoint?.state === "silent" && endpoint.kind !== "tls") return [];
      const pem = await readServedCertificates({ name, client }, identity, {}, healthDeadline);
      return certificatesInPem(pem).map((leaf) => [name, leaf] as const);
    }),
  );
  const served = new Map(found.flat());
  const [client] = certificatesInPem(identity?.cert);
  const leaves = [...served.values(), ...(client === undefined ? [] : [client])];
  const issuers = certificatesInPem(identity?.ca).filter((ca) => leaves.some((leaf) => isSignedBy(leaf, ca)));
  return { served, client, issuers };
}

/** By member: when its certificate or the CA of it ends, in milliseconds since the epoch. */
export function expiriesOf({ served, issuers }: ConnectionCertificates): Map<string, number> {
  const endOf = ({ validTo }: X509Certificate): number => Date.parse(validTo);
  return new Map(
    [...served].map(([name, leaf]) => {
      // A CA that was renewed with its key is in the bundle twice, and the later one counts.
      const ends = issuers.filter((ca) => isSignedBy(leaf, ca)).map(endOf);
      return [name, Math.min(endOf(leaf), ends.length === 0 ? Infinity : Math.max(...ends))];
    }),
  );
}
