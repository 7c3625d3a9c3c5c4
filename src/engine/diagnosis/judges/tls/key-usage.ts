/** Go demands an extended key usage of every certificate in a chain, and its error does not say which one lacks it. */
import { byHand, command, namesText, withBlank, restarting } from "../../../../base/errors/advice.ts";
import type { Usage } from "../../../../base/tls/certificate.ts";
import type { CertificateEvidence } from "../../evidence/api-evidence.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Found, Judge } from "../../finding.ts";
import { eitherSide } from "../peers/handshakes.ts";
import { rosterOf } from "../peers/roster.ts";

type Blame = Pick<Found, "what" | "remedies"> & Partial<Pick<Found, "certainty" | "test">>;

const bothUsages: readonly Usage[] = ["serverAuth", "clientAuth"];

export const keyUsage: Judge = {
  id: "key-usage",
  texts: ["certificate specifies an incompatible key usage"],
  cause:
    "a certificate, or a CA in its chain, lacks `clientAuth` or `serverAuth`; etcd uses its peer and server certificates for both",
  remedy: "issue it again with both, from a CA that allows both",
  judge: (evidence) =>
    eitherSide(evidence, "key-usage").map(({ isBetweenPeers, ...found }) => ({
      ...found,
      ...((isBetweenPeers ? blameOnCa(evidence, found.members) : undefined) ?? blameOnChain(found.members)),
      explains: [...(found.explains ?? []), { id: "handshakes-rejected" }, { id: "refused-by-peer" }],
    })),
};

const showUsages = withBlank(command("openssl", "x509", "-noout", "-ext", "extendedKeyUsage", "-in", "FILE"));

const blameOnChain = (members: readonly string[]): Blame => ({
  what: `a certificate${members.length === 0 ? "" : ` of ${namesText(members)}`}, or a CA in its chain, lacks the extended key usage clientAuth or serverAuth`,
  remedies: [
    byHand`find it with ${showUsages}`,
    byHand`issue it again with both, since etcd also dials with its peer and server certificates`,
  ],
});

const lackedBy = ({ usages = bothUsages }: CertificateEvidence): Usage[] =>
  bothUsages.filter((usage) => !usages.includes(usage));

/** @param names the members whose certificates are refused; none where the log does not say whose */
function blameOnCa(evidence: ClusterEvidence, names: readonly string[]): Blame | undefined {
  const suspects = rosterOf(evidence)
    .filter(({ name }) => names.length === 0 || names.includes(name))
    .map(({ seen }) => seen);
  const limited = suspects.flatMap(authoritiesOf).find((ca) => lackedBy(ca).length > 0);
  const remedies = [
    byHand`get the members' certificates from a CA that has both serverAuth and clientAuth, or no extended key usage at all; etcd also dials with them`,
    restarting(
      [],
      byHand`if that CA is not in the members' trusted CA files yet, add it there, and restart the members`,
    ),
  ];
  if (limited !== undefined) {
    const what = `the CA "${limited.subject}" lacks the extended key usage ${namesText(lackedBy(limited))}, which limits every certificate below it`;
    return { what, remedies, certainty: "certain" };
  }
  if (suspects.length === 0 || !suspects.every(hasSoundLeaf)) return undefined;
  const issuers = [...new Set(suspects.map(({ served }) => `"${served?.peer?.issuer}"`))];
  return {
    what: `the peer certificates have both usages, so their CA ${issuers.join(" or ")}, or one above it, lacks clientAuth or serverAuth`,
    remedies,
  };
}

/** A member may dial with another certificate than the one that it presents. */
function hasSoundLeaf({ served, settings }: MemberEvidence): boolean {
  const leaf = served?.peer;
  return leaf?.usages !== undefined && lackedBy(leaf).length === 0 && !settings?.["peer-client-cert-file"];
}

/** The CAs above its peer certificate, as far as its trusted files have them. */
function authoritiesOf({ served }: MemberEvidence): CertificateEvidence[] {
  const chain: CertificateEvidence[] = [];
  const issuerOf = (below: CertificateEvidence | undefined): CertificateEvidence | undefined =>
    served?.authorities?.find((ca) => ca.subject === below?.issuer && !chain.includes(ca));
  for (let ca = issuerOf(served?.peer); ca !== undefined; ca = issuerOf(ca)) chain.push(ca);
  return chain;
}
