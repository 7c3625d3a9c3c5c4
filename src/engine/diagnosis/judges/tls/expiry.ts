/** TLS reports an expired CA in the same words as an expired certificate. These judges tell them apart. */
import { namesText } from "../../../../base/errors/advice.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Found, Judge } from "../../finding.ts";
import { effectIn, installedOf, isSilent, namesIn } from "../of-observed.ts";
import { isLinked, type FailedLink } from "../peers/failed-links.ts";
import { rejectedForExpiry } from "../peers/handshakes.ts";
import { namesOf, rosterOf } from "../peers/roster.ts";
import { expiredByOwnLog } from "./own-expiry.ts";
import { aboutRefusals, dateIn, refusals, timeText } from "./refusals.ts";
import { expiredSelfMade, isSelfMade } from "./self-made.ts";

const texts = ["rejected connection", "certificate has expired or is not yet valid"];
const test = "`openssl x509 -noout -enddate -in FILE` prints the end of the certificate, and of the CA";

export const caExpired: Judge = {
  id: "ca-expired",
  texts,
  cause: "the CA's own date has passed, so every member refuses every other",
  remedy: "renew the CA, or make a new one with new certificates; restart the members",
  leadsTo: [],
  restoreIsUseless: true,
  judge(evidence) {
    const seen = underExpiredCa(evidence);
    const { links, isOpen } = expiredLinks(evidence, "ca", seen.length > 0);
    const [first] = seen;
    if (first === undefined && links.length === 0) return [];
    const members = [...new Set([...namesOf(links.map(({ from }) => from)), ...namesIn(seen)])];
    const endedAt = first === undefined ? datesIn(links)[0] : endOfIssuers(first);
    const signs = first !== undefined && isSilent(first) && first.api.kind === "tls" ? [first.api.why] : [];
    return [
      {
        ...aboutExpiry(evidence, members, links, signs),
        ...(isOpen ? { certainty: "possible", test } : { certainty: first === undefined ? "likely" : "certain" }),
        what: endedAt === undefined ? "the CA has expired" : `the CA expired on ${timeText(endedAt)}`,
        remedies: [{ kind: "replace-ca" }],
      },
    ];
  },
};

/** Connections that are open outlast their certificates, so no log may have an error yet. */
export const certificateExpired: Judge = {
  id: "certificate-expired",
  texts,
  cause: "the date of a member's certificate has passed",
  remedy:
    "renew it; etcd reads the new file without a restart. With `--auto-tls`, set `fixtures` aside, and restart one member at a time",
  leadsTo: [],
  restoreIsUseless: true,
  judge: (evidence) => [...expiredOfCa(evidence), ...expiredSelfMade(evidence)],
};

function expiredOfCa(evidence: ClusterEvidence): Found[] {
  const seen = withExpiredCertificate(evidence);
  const { links, isOpen } = expiredLinks(evidence, "certificate", seen.length > 0);
  const members = [...new Set([...namesIn(seen), ...namesOf(links.map(({ to }) => to))])];
  // Under an expired CA, the dials fail on this side.
  if (members.length === 0)
    return refusals(evidence, "expired").length > 0
      ? []
      : evidence.members.flatMap((member) => expiredByOwnLog(evidence, member));
  const signs = seen.flatMap((member) => signsOfExpiry(evidence, member).slice(0, 1));
  const names = namesText(members);
  return [
    {
      ...aboutExpiry(evidence, members, links, signs),
      ...(isOpen ? { certainty: "possible", test } : { certainty: "certain" }),
      what: members.length === 1 ? `a certificate of ${names} has expired` : `certificates of ${names} have expired`,
      remedies: [{ kind: "renew-certificates", members }],
    },
  ];
}

function aboutExpiry(
  evidence: ClusterEvidence,
  members: string[],
  links: readonly FailedLink[],
  signs: string[],
): Omit<Found, "certainty" | "what" | "remedies"> {
  const common = aboutRefusals(evidence, members, links);
  if (links.length > 0) return common;
  const failsClients = evidence.members.some((member) => isSilent(member) && members.includes(member.name));
  const explains = [...(common.explains ?? []), ...rejectedForExpiry(evidence)];
  return { ...common, ...(failsClients && effectIn(evidence)), evidence: signs, explains };
}

/** When the last of the CAs ends that may have issued the certificate of a member that does not serve. */
function endOfIssuers({ api, issuers, served, isUnexpected }: MemberEvidence): number | undefined {
  const known = issuers ?? (api && served?.authorities) ?? [];
  if (api?.state === "serving" || isUnexpected === true || known.length === 0) return undefined;
  return Math.max(...known.map(({ notAfter }) => notAfter));
}

export const underExpiredCa = ({ members, at }: ClusterEvidence): MemberEvidence[] =>
  members.filter((member) => (endOfIssuers(member) ?? Infinity) < at);

/** Under an expired CA that is no cause, since a new certificate would not help. */
function withExpiredCertificate(evidence: ClusterEvidence): MemberEvidence[] {
  const underCa = underExpiredCa(evidence);
  return evidence.members.filter((member) => !underCa.includes(member) && signsOfExpiry(evidence, member).length > 0);
}

function signsOfExpiry({ at }: ClusterEvidence, member: MemberEvidence): string[] {
  const { name, served } = member;
  const { certificates = [], node } = installedOf(member) ?? {};
  const ofCa = [served?.peer, served?.client].filter((certificate) => !isSelfMade(certificate));
  const servedEnd = Math.min(...ofCa.map((certificate) => certificate?.notAfter ?? Infinity));
  return [
    ...certificates
      .filter(({ notAfter }) => notAfter < at)
      .map(({ subject, notAfter }) => {
        // A node also has the certificates of two clients.
        const which = node !== undefined && subject !== "" ? ` with ${subject}` : "";
        return `host of ${name}: the certificate${which} was valid until ${timeText(notAfter)}`;
      }),
    ...(servedEnd < at ? [`${name} presents one that was valid until ${timeText(servedEnd)}`] : []),
    ...(isSilent(member) && member.api.code === "CERT_HAS_EXPIRED" && !isSelfMade(served?.client)
      ? [member.api.why]
      : []),
  ];
}

type Owner = "certificate" | "ca";

/**
 * The refused dials that may stem from the expiry of this.
 * @param isSeen the expired certificate itself was seen
 */
function expiredLinks(
  evidence: ClusterEvidence,
  wanted: Owner,
  isSeen: boolean,
): { readonly links: readonly FailedLink[]; readonly isOpen: boolean } {
  // A peer whose clock is ahead reports the same, so the date in its error must have passed here too.
  const links = refusals(evidence, "expired").filter(
    ({ error, isOver }) => !(dateIn(error) > evidence.at) && !(isSeen && isOver),
  );
  const owner = links.length === 0 ? wanted : whose(evidence, links);
  return { links: (owner ?? wanted) === wanted ? links : [], isOpen: owner === undefined && !isSeen };
}

/** Empty with versions of Go whose error has no date. */
const datesIn = (links: readonly FailedLink[]): number[] =>
  [...new Set(links.map(({ error }) => dateIn(error)))].filter((date) => !Number.isNaN(date));

/** The member that dials has a CA for peers that is valid, and was so before the expiry: it has not been renewed. */
function hasValidCa({ from, error, event }: FailedLink, at: number): boolean {
  const { peer, authorities = [] } = from.seen.served ?? {};
  const expiredAt = dateIn(error) || (event?.first ?? at);
  return (
    authorities.some(({ subject }) => subject === peer?.issuer) &&
    authorities.every(({ notBefore, notAfter }) => notBefore < expiredAt && notAfter >= at)
  );
}

/** @returns undefined when it may be either */
function whose(evidence: ClusterEvidence, links: readonly FailedLink[]): Owner | undefined {
  const { at, login } = evidence;
  if (datesIn(links).length > 1) return "certificate";
  if (underExpiredCa(evidence).length > 0) return "ca";
  const served = links.flatMap(({ to }) => to.seen.served?.peer ?? []);
  if (served.some(({ notAfter }) => notAfter < at)) return "certificate";
  if (links.some((link) => hasValidCa(link, at))) return "certificate";
  const lasts = links.some(({ isOver }) => !isOver);
  if (served.length > 0 && lasts) return "ca";
  const authorities = login?.peerAuthorities ?? [];
  if (authorities.length > 0 && authorities.every(({ notAfter }) => notAfter >= at)) return "certificate";
  if (links.some(({ to }) => signsOfExpiry(evidence, to.seen).length > 0)) return "certificate";
  // Under an expired CA a member accepts nobody.
  const roster = rosterOf(evidence);
  const isSpared = links.some(({ from }) =>
    roster.some(
      (other) => other.name !== from.name && !links.some(({ to }) => to.name === other.name) && isLinked(from, other),
    ),
  );
  const hasAccepted = lasts && refusals(evidence, "remote").some(({ isOver }) => !isOver);
  return (lasts && isSpared) || hasAccepted ? "certificate" : undefined;
}
