/** What a rejected handshake, and the lines around it, tell beyond the kind of its error. */
import { namesText } from "../../../../base/errors/advice.ts";
import type { MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { LogEvent } from "../../evidence/log-evidence.ts";
import { eventsOf, lastEvent } from "../log-events.ts";

export interface CloserFault {
  /** Continues a sentence about the other side. */
  readonly fault: string;
  readonly remedy: string;
  readonly test?: string;
}

export function closerFault(member: MemberEvidence, { fields }: LogEvent): CloserFault | undefined {
  const { reason, error = "", source = "", names = "" } = fields;
  // Old versions of Go, and lines that are cut, do not say on which side of the dates the clock is.
  if (reason === "expired") return isNewCluster(member) && !error.includes(" is after ") ? ofClock(member) : undefined;
  if (reason !== "unnamed") return undefined;
  const addresses = names.split(" ").filter((name) => /^[\d.]+$|:/.test(name) && !/^127\.|^::1$/.test(name));
  if (addresses.length > 0)
    return {
      fault: `its certificate is for ${namesText(addresses.slice(0, 3))}, and lacks the address from which it dials, as with a second interface or NAT, or a copy of another node's certificate`,
      remedy: `if the certificate is another node's, issue one for the node at ${source}; else add ${source} to its peer certificate, or make it dial from an address that the certificate has`,
      test: `see whether the host at ${source} has an address of that certificate; if not, it is another node's, or from before a change of address`,
    };
  if (!error.includes("does not match any of DNSNames")) return undefined;
  return {
    fault: `its certificate lacks the address from which it dials, and at ${member.name} none of its names resolves to that`,
    remedy: `add ${source} to its peer certificate, or to the DNS records of one of the names in it`,
  };
}

/** The entries of a bootstrap have the term 1, and the first leader adds one of a later term. */
const isNewCluster = (member: MemberEvidence): boolean =>
  lastEvent(member, "vote-request")?.fields["logTerm"] === "1" && eventsOf(member, "election").length === 0;

const ofClock = ({ name }: MemberEvidence): CloserFault => ({
  fault: `its certificate is outside its dates by the clock of ${name}; that has never had a leader, as in a new cluster, so a wrong clock is likelier than an old certificate`,
  remedy:
    "set the clocks of all hosts, also of the one that has issued the certificates; if they are still outside their dates, issue them again",
  test: "compare `date -u` on each host with `openssl x509 -noout -dates -in CERTIFICATE`",
});
