/** The fake certificates as values for the rule of new connections, so that every scenario is planned by it. */
import type { InstalledCertificates, InstalledSet, UpcomingCertificates } from "../../src/adapters/pki/authority.ts";
import { peerNameOf } from "../../src/adapters/pki/names.ts";
import type { LeafCertificate } from "../../src/base/tls/certificate.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";

/** A fake certificate has only the address of its host. It always has the other names that the file asks for. */
function leafOf(spec: Spec | undefined, name: string, places: readonly string[]): LeafCertificate {
  const member = spec?.members.find((one) => one.name === name);
  const further = [member?.client.address, member?.peer.address].filter((address) => address !== member?.address);
  return {
    commonName: spec === undefined ? "" : peerNameOf(spec),
    names: [...places, ...further.filter((address) => address !== undefined), ...(spec?.tls?.sans ?? [])],
    usages: ["serverAuth", "clientAuth"],
    keyType: "ECDSA",
  };
}

export function describeSets(
  spec: Spec | undefined,
  sets: Readonly<Record<string, InstalledSet>>,
  read: (text: string) => Pick<LeafCertificate, "names" | "issuers"> | undefined,
): InstalledCertificates {
  const members = Object.entries(sets).map(([name, set]) => {
    const [server, peer] = [set.server, set.peer]
      .map(read)
      .map((found) => found && { ...leafOf(spec, name, found.names), issuers: found.issuers });
    return [name, { server, peer }] as const;
  });
  return { members: Object.fromEntries(members), revoked: [] };
}

export function upcomingSets(spec: Spec | undefined, present: InstalledCertificates): UpcomingCertificates {
  const members = (spec?.members ?? []).map(({ name, address }) => {
    const fresh = leafOf(spec, name, [address]);
    const kept = leafOf(spec, name, [address, ...(present.members[name]?.peer?.names ?? [])]);
    const leaves = { installed: { server: fresh, peer: fresh }, renewed: { server: kept, peer: kept } };
    return [name, { ...leaves, isSigned: false }] as const;
  });
  return {
    members: Object.fromEntries(members),
    client: { commonName: "root", names: [], usages: ["clientAuth"] },
    isClientIssued: true,
    peerCas: undefined,
    canSign: { desired: true, former: true },
    hasCrl: false,
  };
}
