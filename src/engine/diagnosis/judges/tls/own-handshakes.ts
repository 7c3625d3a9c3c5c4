/** A member that refuses quorate's certificate logs each attempt, as it would that of any client. */
import type { MemberEvidence } from "../../evidence/cluster-evidence.js";
import type { LogEvent } from "../../evidence/log-evidence.js";
import type { Reason } from "../../evidence/log/patterns/peer-failure.js";

/** Node's codes for the alerts with which a server refuses a client's certificate. */
const alerts = /^ERR_SSL_.*ALERT_(BAD_CERTIFICATE|CERTIFICATE_|UNKNOWN_CA)/;

export const refusesQuorate = ({ api }: Pick<MemberEvidence, "api">): boolean =>
  api?.state === "silent" && alerts.test(api.code ?? "");

const ofCertificate: readonly Reason[] = ["key-usage", "authority", "no-certificate", "expired", "not-yet-valid"];

/** The line's address does not tell, since a tunnel or a published port hides quorate's. */
export const mayBeOfQuorate = (member: MemberEvidence, { fields }: LogEvent): boolean =>
  refusesQuorate(member) && fields["port"] !== "peer" && ofCertificate.some((reason) => reason === fields["reason"]);
