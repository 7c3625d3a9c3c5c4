/** quorate may reach a member at another address than its clients do, and so not notice what they do. */
import { byHand, namesText } from "../../../../base/errors/advice.ts";
import { canDial, obstacleText, type Dial } from "../../../../base/tls/can-dial.ts";
import { clientSide } from "../../../../base/tls/side.ts";
import type { ListedEvidence } from "../../evidence/api-evidence.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Judge } from "../../finding.ts";
import { placeOf } from "../peers/roster.ts";
import { sideOf } from "./ruled-out.ts";

export const serverCertificateMisplaced: Judge = {
  id: "server-certificate-misplaced",
  texts: ["x509: certificate is valid for"],
  cause: "a member's server certificate names another member, and not the address that it advertises to clients",
  remedy: "give it a certificate with its own address",
  judge(evidence) {
    const faults = evidence.members.flatMap((member) =>
      signsOn(evidence, member)
        .slice(0, 1)
        .map((sign) => ({ name: member.name, sign })),
    );
    if (faults.length === 0) return [];
    const members = faults.map(({ name }) => name);
    const names = namesText(members);
    return [
      {
        members,
        symptom: `clients that dial the advertised URL cannot verify ${names}`,
        impact: "risk",
        certainty: "certain",
        what: `the server certificate of ${names} was issued for another member`,
        evidence: faults.map(({ sign }) => sign),
        remedies: [
          byHand`issue a server certificate with the member's own address for ${names}; etcd reads it without a restart`,
        ],
      },
    ];
  },
};

const hostsOf = ({ clientUrls }: ListedEvidence): string[] =>
  clientUrls.flatMap((url) => (url.startsWith("https:") ? (placeOf(url)?.host ?? []) : []));

/** A certificate that names no member is meant for a Service or a balancer, which its clients dial. */
function signsOn({ listed = [], at }: ClusterEvidence, member: MemberEvidence): string[] {
  function obstaclesAt(host: string): string[] {
    const dial: Dial = { dialler: clientSide("a client", {}), listener: sideOf(member, "client"), host };
    return canDial(dial, at)
      .obstacles.filter(({ kind }) => kind === "address")
      .map((obstacle) => obstacleText(dial, obstacle));
  }
  const own = listed.filter(({ id }) => id === member.id).flatMap(hostsOf);
  const ofOthers = listed.flatMap(hostsOf).filter((host) => !own.includes(host));
  return ofOthers.some((host) => obstaclesAt(host).length === 0) ? own.flatMap(obstaclesAt) : [];
}
