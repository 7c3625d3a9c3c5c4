/** The end of the certificates that etcd makes itself, with --auto-tls. Members do not verify them; only clients may. */
import { namesText } from "../../../../base/errors/advice.ts";
import type { CertificateEvidence } from "../../evidence/api-evidence.ts";
import type { ClusterEvidence } from "../../evidence/cluster-evidence.ts";
import type { Found } from "../../finding.ts";
import { effectIn, isSilent, namesIn } from "../of-observed.ts";
import { rejectedForExpiry } from "../peers/handshakes.ts";
import { timeText } from "./refusals.ts";

/** etcd 3.4 to 3.7 give them this name and no other, so they are known also where the flags are not. */
export const isSelfMade = (certificate: CertificateEvidence | undefined): boolean =>
  certificate?.subject === "O=etcd" && certificate.issuer === certificate.subject;

export function expiredSelfMade(evidence: ClusterEvidence): Found[] {
  const ended = evidence.members.flatMap((member) => {
    const port = (["client", "peer"] as const).find((one) => {
      const certificate = member.served?.[one];
      return isSelfMade(certificate) && (certificate?.notAfter ?? Infinity) < evidence.at;
    });
    return port === undefined ? [] : [{ ...member, port, endedAt: member.served?.[port]?.notAfter ?? 0 }];
  });
  if (ended.length === 0) return [];
  const members = namesIn(ended);
  const forClients = ended.filter(({ port }) => port === "client");
  const areRefused = forClients.some((member) => isSilent(member) && member.api.code === "CERT_HAS_EXPIRED");
  const effect: Pick<Found, "symptom" | "impact"> =
    forClients.length === 0
      ? { symptom: "nothing fails, since the members do not verify these certificates", impact: "note" }
      : {
          symptom: `clients that verify certificates cannot connect to ${namesText(namesIn(forClients))}`,
          impact: "risk",
        };
  return [
    {
      ...effect,
      ...(areRefused && { impact: effectIn(evidence).impact }),
      members,
      certainty: "certain",
      what: `certificates that etcd has made itself (--${forClients.length === 0 ? "peer-" : ""}auto-tls) have expired on ${namesText(members)}`,
      evidence: ended.map(({ name, endedAt }) => `${name} presents one that was valid until ${timeText(endedAt)}`),
      remedies: [{ kind: "renew-certificates", members, isSelfMade: true }],
      restoreIsUseless: true,
      explains: [{ id: "certificate-refused", members }, ...rejectedForExpiry(evidence)],
    },
  ];
}
