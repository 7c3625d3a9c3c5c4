/** Rejected connections that are no fault of the cluster. */
import { byHand } from "../../../../base/errors/advice.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { LogEvent } from "../../evidence/log-evidence.ts";
import type { Reason } from "../../evidence/log/patterns/peer-failure.ts";
import type { Judge } from "../../finding.ts";
import { eventsOfLastRun, linesIn, ongoingEvents, spanOf } from "../log-events.ts";
import { mayBeOfQuorate } from "./own-handshakes.ts";

type Fault = readonly [what: string, next: string];

const faults: Partial<Record<Reason, Fault>> = {
  expired: ["has an expired certificate, or one of an expired CA", "renew the client's certificate"],
  "not-yet-valid": ["has a certificate that is not yet valid", "compare the clocks with the certificate's dates"],
  authority: ["has a certificate of another CA", "give the client a certificate of the CA in trusted-ca-file"],
  "no-certificate": [
    "presents no certificate, or has none of a CA that etcd trusts",
    "give the client a certificate of the CA in trusted-ca-file",
  ],
  revoked: ["has a revoked certificate", "stop that client, or give it a new certificate"],
  plaintext: ["connects without TLS", "give the client endpoints with https://"],
  remote: [
    "refuses the member's certificate",
    "read the client's log, and check its CA and the names in its endpoints",
  ],
};

const recentMs = 300_000;

export const clientRejected: Judge = {
  id: "client-rejected",
  texts: ["rejected connection on client endpoint", "tls: bad certificate"],
  cause: "a client's handshake fails at the client port; the cluster has no fault",
  remedy: "correct that client's certificate, CA or scheme",
  judge(evidence) {
    const all = evidence.members.flatMap((member) => ofClients(evidence, member).map((event) => ({ member, event })));
    const bySource = new Map(all.map((one) => [`${one.event.fields["source"]} ${one.event.fields["reason"]}`, one]));
    return [...bySource.values()].slice(-2).flatMap(({ member, event }) => {
      const [what, next] = faults[event.fields["reason"] as Reason] ?? [];
      if (what === undefined || next === undefined) return [];
      return {
        members: [],
        symptom: "a client cannot connect",
        impact: "note",
        certainty: "likely",
        what: `a client at ${event.fields["source"]} ${what}`,
        evidence: [`log of ${member.name}: ${event.fields["error"]}`],
        remedies: [byHand`${next}`],
        ...spanOf([event]),
      };
    });
  },
};

/** Where the line names no port, it is a client's if the member has no trouble with its peers' certificates. */
function ofClients(evidence: ClusterEvidence, member: MemberEvidence): LogEvent[] {
  const isAboutTls = ({ fields }: LogEvent): boolean => Object.hasOwn(faults, fields["reason"] ?? "");
  const arePeersFine = !ongoingEvents(evidence, member, ["dial-failed"], recentMs).some(isAboutTls);
  return ongoingEvents(evidence, member, ["rejected"], recentMs)
    .filter((event) => isAboutTls(event) && !mayBeOfQuorate(member, event))
    .filter(({ fields: { port } }) => port === "client" || (port === "unknown" && arePeersFine));
}

/** doctor's own dials leave such lines too, one for each run. */
const leastLines = 6;
const leastGapMs = 400;

const isAtSamePort = ({ fields }: LogEvent, events: readonly LogEvent[]): boolean =>
  events.some((event) => event.fields["port"] === fields["port"]);

/** Later versions than 3.4 log these lines only at the level debug. */
export const tcpProbe: Judge = {
  id: "tcp-probe",
  texts: ["rejected connection", 'error "EOF"'],
  cause: "something connects again and again, and closes before the TLS handshake: a probe of the port",
  remedy: "none is needed",
  judge: (evidence) =>
    evidence.members.flatMap((member) => {
      const isProbe = ({ fields }: LogEvent): boolean => fields["error"] === "EOF";
      const source = ongoingEvents(evidence, member, ["rejected"], 90_000).findLast(isProbe)?.fields["source"];
      const events = eventsOfLastRun(member, "rejected").filter(
        (one) => isProbe(one) && one.fields["source"] === source,
      );
      // A probe does nothing else. A peer whose handshakes break off or time out leaves EOFs too.
      const hasOtherErrors = eventsOfLastRun(member, "rejected").some(
        (one) =>
          one.fields["source"] === source &&
          !isProbe(one) &&
          isAtSamePort(one, events) &&
          one.fields["reason"] !== "closed",
      );
      const { since = 0, until = 0 } = spanOf(events);
      const count = linesIn(events);
      const gapMs = (until - since) / (count - 1);
      if (hasOtherErrors || count < leastLines || gapMs < leastGapMs || gapMs > 90_000) return [];
      return {
        members: [member.name],
        symptom: `the log of ${member.name} has "rejected connection" with EOF`,
        impact: "note",
        certainty: "likely",
        what: `${source} probes a port of ${member.name} without TLS, which is harmless`,
        evidence: [`${count} connections, on average every ${(gapMs / 1000).toFixed(1)} s`],
        remedies: [byHand`nothing is needed; to get rid of these log lines, let the probe request /health over TLS`],
        since,
        until,
      };
    }),
};
