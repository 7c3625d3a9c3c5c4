/** What a member's own log shows of the end of its certificate. Most of its lines blame those who connect. */
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { LogEvent } from "../../evidence/log-evidence.ts";
import type { Found } from "../../finding.ts";
import { eventsOfLastRun, ongoingEvents, spanOf } from "../log-events.ts";
import { rejectedForExpiry } from "../peers/handshakes.ts";
import { lackOfQuorum, outageOf } from "../peers/outage.ts";

/** gRPC waits up to two minutes between its dials. */
const withinMs = 150_000;

const errorOf = ({ fields }: LogEvent): string => fields["error"] ?? "";
const isAlert = (event: LogEvent): boolean => errorOf(event).includes("remote error: tls: expired certificate");

/** The other side says that it has expired, or etcd refuses it itself when its gateway presents it. */
function signOfExpiry(evidence: ClusterEvidence, member: MemberEvidence): LogEvent | undefined {
  const ongoing = (kind: string): LogEvent[] => ongoingEvents(evidence, member, [kind], withinMs);
  // TLS has one alert for a certificate that has expired, and for one that is not yet valid.
  const isEarly = (other: MemberEvidence): boolean =>
    eventsOfLastRun(other, "dial-failed", "rejected").some(({ fields }) => fields["reason"] === "not-yet-valid");
  if (evidence.members.some(isEarly)) return undefined;
  const byPeer = ongoingEvents(evidence, member, ["dial-failed"]).findLast(isAlert);
  if (byPeer !== undefined || ongoing("self-dial-failed").length === 0) return byPeer;
  const rejections = ongoing("rejected");
  // Then that is why its gateway is refused, and what has expired is a local client's.
  if (rejections.some(({ fields }) => fields["reason"] === "key-usage")) return undefined;
  const ofItself = rejections.findLast(
    ({ fields: { reason, source = "" } }) => reason === "expired" && /^(?:127\.|::1$)/.test(source),
  );
  const isNamed = (event: LogEvent): boolean => errorOf(event).includes("expired");
  return ofItself ?? (rejections.length === 0 ? undefined : ongoing("self-dial-failed").findLast(isNamed));
}

/** Only for a member whose certificates were not seen, since these tell more. */
export function expiredByOwnLog(evidence: ClusterEvidence, member: MemberEvidence): Found[] {
  const { name, served, installation } = member;
  const sign = served === undefined && installation === undefined ? signOfExpiry(evidence, member) : undefined;
  if (sign === undefined) return [];
  const members = [name];
  const ofClients = { symptom: `clients cannot connect to ${name}`, impact: "member" } as const;
  return [
    {
      ...(sign.kind === "dial-failed" ? outageOf(evidence, members, []) : ofClients),
      ...spanOf([sign]),
      members,
      certainty: "likely",
      what: `a certificate of ${name} itself has expired`,
      test: "`openssl x509 -noout -dates -in FILE`: one that is not yet valid, or a wrong clock, can look the same",
      evidence: [
        `log of ${name}, ${sign.kind === "dial-failed" ? "dialling a peer" : "dialling itself"}: ${errorOf(sign)}`,
      ],
      remedies: [{ kind: "renew-certificates", members }],
      explains: [...lackOfQuorum, ...rejectedForExpiry(evidence), { id: "client-rejected" }, { id: "client-error" }],
    },
  ];
}
