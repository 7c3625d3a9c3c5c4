/** A member that refuses quorate's certificate logs each attempt, as it would that of any client. */
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { LogEvent } from "../../evidence/log-evidence.ts";
import type { Reason } from "../../evidence/log/patterns/peer-failure.ts";
import { platformOf } from "../../site-of.ts";
import { givenMembers, installedOf, isLed, silentMembers, type SilentMember } from "../of-observed.ts";

/** Node's codes for the alerts with which a server refuses a client's certificate. */
const alerts = /^ERR_SSL_.*ALERT_(BAD_CERTIFICATE|CERTIFICATE_|UNKNOWN_CA)/;

export const refusesQuorate = ({ api }: Pick<MemberEvidence, "api">): boolean =>
  api?.state === "silent" && alerts.test(api.code ?? "");

/** Members that treat quorate's certificate as revoked. One that dies can close a connection in the same way. */
export function closingAfterHandshake(evidence: ClusterEvidence): SilentMember[] {
  // A member that has lost its CRL does this to every client.
  const hasItsFiles = (member: MemberEvidence): boolean => (installedOf(member)?.tlsFaults ?? []).length === 0;
  const closing = silentMembers(evidence).filter((one) => one.api.isAfterHandshake === true && hasItsFiles(one));
  const isKnown = evidence.login?.own?.revokedAt !== undefined;
  const isAccepted = evidence.members.some(({ api }) => api?.state === "serving" || api?.state === "denied");
  // A host with an older disk still has the CRL from before. If its member has a leader, most members are not dying.
  const areMostAlive = closing.length * 2 > givenMembers(evidence).length && evidence.members.some(isLed);
  return isKnown || !isAccepted || areMostAlive ? closing : [];
}

const ofUnknownCa = /^UNABLE_TO_(VERIFY_LEAF_SIGNATURE|GET_ISSUER_CERT)|^SELF_SIGNED_CERT_IN_CHAIN$/;

/** Most members have a CA that the records lack, and none has theirs. So it is these records that are out of date. */
export function underUnknownCa(evidence: ClusterEvidence): SilentMember[] {
  if (evidence.access.kind !== "cluster-file" || platformOf(evidence).certificatesOf !== undefined) return [];
  const members = givenMembers(evidence);
  if (members.some(({ api }) => api?.state === "serving" || api?.state === "denied")) return [];
  const strangers = silentMembers(evidence).filter(({ api }) => ofUnknownCa.test(api.code ?? ""));
  return strangers.length * 2 > members.length ? strangers : [];
}

const ofCertificate: readonly Reason[] = ["key-usage", "authority", "no-certificate", "expired", "not-yet-valid"];

/** The line's address does not tell, since a tunnel or a published port hides quorate's. */
export const mayBeOfQuorate = (member: MemberEvidence, { fields }: LogEvent): boolean =>
  fields["port"] !== "peer" &&
  (fields["reason"] === "revoked"
    ? member.api?.state === "silent" && member.api.isAfterHandshake === true
    : refusesQuorate(member) && ofCertificate.some((reason) => reason === fields["reason"]));
