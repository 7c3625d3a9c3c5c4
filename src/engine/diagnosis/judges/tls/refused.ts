/** Members that refuse each other's certificates, for another reason than their end. */
import {
  adviceWord,
  byHand,
  command,
  joined,
  namesText,
  onlyIf,
  quorate,
  withBlank,
  withFile,
  restarting,
} from "../../../../base/errors/advice.ts";
import type { Command, Remedy } from "../../../../base/errors/remedy.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import { errorsOf, type Reason } from "../../evidence/log/patterns/peer-failure.ts";
import type { Judge } from "../../finding.ts";
import { givenMembers, isSilent, judgeBySight } from "../of-observed.ts";
import { lastingLinks, linkLine, oddOneOut, type FailedLink } from "../peers/failed-links.ts";
import { outageOf } from "../peers/outage.ts";
import { namesOf, placeOf, type Peer } from "../peers/roster.ts";
import { caExpired, certificateExpired } from "./expiry.ts";
import { underUnknownCa } from "./own-handshakes.ts";
import { aboutRefusals, dateIn, refusals, timeText } from "./refusals.ts";

const seeThemAll = withFile(joined("; ", byHand`${quorate("certs")} shows them all`));

/** Which of the two clocks was wrong, the issuer's or the member's, no log says. */
export const certificateNotYetValid: Judge = {
  id: "certificate-not-yet-valid",
  texts: ["rejected connection", "certificate has expired or is not yet valid"],
  cause: "a certificate or its CA begins later than the clock of a peer says it is",
  remedy: "set the clock that is wrong; if it was the issuer's, issue the certificate again",
  judge(evidence) {
    const links = refusals(evidence, "not-yet-valid");
    const [first] = links;
    if (first === undefined) return [];
    const members = namesOf(links.map(({ to }) => to));
    const refusers = namesText(namesOf(links.map(({ from }) => from)));
    const begins = dateIn(first.error);
    const from = Number.isNaN(begins) ? "later" : `from ${timeText(begins)}`;
    return [
      {
        ...aboutRefusals(evidence, members, links),
        certainty: "likely",
        what: `the certificate of ${namesText(members)}, or its CA, is valid only ${from}`,
        remedies: [
          byHand`check the clock of ${refusers} with ${command("date", "-u")}, and set it if it is wrong`,
          onlyIf("it is right", byHand`correct the issuer's clock, and issue the certificate again`),
        ],
      },
    ];
  },
};

export const unknownAuthority: Judge = {
  id: "unknown-authority",
  texts: ["rejected connection", "certificate signed by unknown authority"],
  cause: "a member's peer certificate is of a CA that another does not trust; k3s has one for peers, one for clients",
  remedy: "use certificates of the CA in `peer-trusted-ca-file`, on all members",
  judge(evidence) {
    const links = refusals(evidence, "authority");
    if (links.length === 0) return [];
    const odd = oddOneOut(links);
    const members = odd === undefined ? namesOf(links.flatMap(({ from, to }) => [from, to])) : [odd.name];
    // A member without peer TLS trusts no CA, and the judge of schemes names that.
    if (odd !== undefined && lastingLinks(evidence, "plaintext").some(({ to }) => to.name === odd.name)) return [];
    const next = `give ${namesText(members)} ${odd === undefined ? "the same" : "the others'"} peer-trusted-ca-file and a peer certificate of that CA`;
    return [
      {
        ...aboutRefusals(evidence, members, links),
        certainty: odd === undefined ? "likely" : "certain",
        what: odd === undefined ? `${namesText(members)} do not trust the same CA for peers` : faultOf(odd, links),
        remedies: [
          byHand`${next}`,
          restarting(members, byHand`check the certificates on the host with ${verification(odd)}, and restart etcd`),
          seeThemAll,
        ],
      },
    ];
  },
};

/** With the member's own paths, where its settings are known. */
function verification(peer: Peer | undefined): Command {
  const { "peer-trusted-ca-file": ca, "peer-cert-file": certificate } = peer?.seen.settings ?? {};
  // The file may also hold intermediate CAs.
  const file = certificate ?? "CERTIFICATE";
  const verify = command("openssl", "verify", "-CAfile", ca ?? "CA_FILE", "-untrusted", file, file);
  return ca === undefined || certificate === undefined ? withBlank(verify) : verify;
}

function faultOf({ name }: Peer, links: readonly FailedLink[]): string {
  return links.some(({ to }) => to.name === name)
    ? `the peer certificate of ${name} is of a CA that the others do not trust`
    : `${name} does not trust the CA of the others' peer certificates`;
}

export const certificateLacksAddress: Judge = {
  id: "certificate-lacks-address",
  texts: ["x509: certificate is valid for", "doesn't contain any IP SANs"],
  cause: "a member's peer certificate lacks the address or name in its peer URL",
  remedy: "issue it again with that address",
  judge(evidence) {
    const links = refusals(evidence, "unnamed");
    if (links.length === 0) return [];
    const members = namesOf(links.map(({ to }) => to));
    return [
      {
        ...aboutRefusals(evidence, members, links),
        certainty: "certain",
        what: `the peer certificate of ${namesText(members)} lacks the address at which the others dial it`,
        remedies: members.map((member) => {
          const address = placeOf(links.find(({ to }) => to.name === member)?.to.url)?.host;
          return { kind: "add-certificate-address", member, address };
        }),
      },
    ];
  },
};

/** Any judge that knows the reason, from the other log, explains this finding. */
export const refusedByPeer: Judge = {
  id: "refused-by-peer",
  texts: ["rejected connection", "remote error: tls: bad certificate"],
  cause: "the other side refuses this member's certificate, and only its log says why",
  remedy: "give doctor the log of the other side",
  judge(evidence) {
    const links = lastingLinks(evidence, "remote");
    if (links.length === 0) return [];
    const members = namesOf(links.map(({ from }) => from));
    const others = namesText(namesOf(links.map(({ to }) => to)));
    return [
      {
        ...outageOf(evidence, members, links),
        members,
        certainty: "likely",
        what: `the peer certificate of ${namesText(members)} is refused by ${others}`,
        evidence: links.slice(0, 1).map(linkLine),
        remedies: [byHand`give doctor the log of ${others} too, with --logs FILE: it has the whole reason`],
        explains: [{ id: "waits-for-quorum" }, { id: "login-needs-quorum" }],
      },
    ];
  },
};

/** Node's codes for a server certificate that fails verification for another reason than its end. */
const unverified = /^(UNABLE_TO_|CERT_(?!HAS_EXPIRED)|ERR_TLS_CERT_ALTNAME_INVALID$)|SELF_SIGNED_CERT/;

export const certificateRefused = judgeBySight({
  id: "certificate-refused",
  texts: ["certificate signed by unknown authority"],
  cause: "a member's certificate is of another CA, lacks its address, or is not valid by some clock",
  remedy: "name the right CA or address, or replace the certificate",
  isGeneral: true,
  restoreIsUseless: true,
  sight(evidence) {
    const hasFile = evidence.access.kind === "cluster-file";
    const expired = [...caExpired.judge(evidence), ...certificateExpired.judge(evidence)]
      .filter(({ certainty, isPast }) => certainty !== "possible" && isPast !== true)
      .flatMap(({ members }) => members);
    const reasons = [...(Object.keys(errorsOf) as Reason[]), "other" as Reason];
    const dials = hasFile ? lastingLinks(evidence, ...reasons).filter(({ error }) => error.includes("x509: ")) : [];
    const areRecordsOld = underUnknownCa(evidence).length > 0;
    return givenMembers(evidence).flatMap((member) => {
      const { name } = member;
      const ofQuorate = areRecordsOld ? [] : ownRefusals(member);
      const signs = [...dials.filter(({ to }) => to.name === name).map(linkLine), ...ofQuorate];
      if (signs.length === 0 || expired.includes(name)) return [];
      const isAboutTime = signs.some((sign) => sign.includes("not yet valid"));
      return {
        members: [name],
        what: `the certificate of ${name} is refused`,
        evidence: signs.slice(0, 1),
        remedies: [whatToCheck(evidence, member, isAboutTime)],
        // The CA and the address were typed by hand, and other clients may have the right ones.
        ...(!hasFile && { onlyQuorate: true }),
      };
    });
  },
});

/** quorate's own handshakes. An alert is about quorate's certificate. */
const ownRefusals = (member: MemberEvidence): string[] => [
  ...(isSilent(member) && unverified.test(member.api.code ?? "") ? [member.api.why] : []),
  ...[member.peerTlsError ?? ""].filter((error) => /^(?!.*alert).*certificate/is.test(error)),
];

function whatToCheck({ access, login }: ClusterEvidence, member: MemberEvidence, isAboutTime: boolean): Remedy {
  if (access.kind === "cluster-file")
    return isAboutTime
      ? byHand`compare the clocks of the hosts and of this machine with the dates in ${quorate("certs")}`
      : byHand`run ${quorate("certs")}, which shows the issuer and the names of each certificate`;
  if (isAboutTime) return byHand`compare the clock of this machine with the dates of that certificate`;
  // `--cacert` alone would end the search of this machine, and name etcdctl's default endpoint.
  const ofContainers = access.flags.startsWith(" --container ") ? access.flags : "";
  const target = login?.here === undefined ? ofContainers : ` --here ${adviceWord(login.here)}`;
  return isSilent(member) && member.api.code === "ERR_TLS_CERT_ALTNAME_INVALID"
    ? byHand`write the endpoint with a name or address that the certificate has`
    : byHand`name the CA that has issued that certificate, with${target} --cacert`;
}
