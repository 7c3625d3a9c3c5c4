import { byHand, namesText, onlyIf } from "../../../../base/errors/advice.ts";
import type { Judge } from "../../finding.ts";
import { lastingLinks } from "../peers/failed-links.ts";
import { hasLeader } from "../peers/member-state.ts";
import { outageOf } from "../peers/outage.ts";
import { namesOf } from "../peers/roster.ts";
import { absentVoters, hasFiles, isExamined } from "./absent.ts";
import { isQuorumLost } from "./votes.ts";

/** Only where nothing was read of the member itself: then the others are all that can tell. */
export const peerDown: Judge = {
  id: "peer-down",
  texts: ["prober detected unhealthy status", "health check for peer", "connect: connection refused"],
  cause: "a voter answers neither the others nor quorate, and nothing shows that the quorum is lost",
  remedy: "start it, or let doctor read its log",
  judge(evidence) {
    const absent = absentVoters(evidence).filter(
      ({ peer, hasNeverStarted }) => !hasNeverStarted && !isExamined(evidence, peer) && !hasFiles(peer.seen),
    );
    const isLed = evidence.members.some((member) => hasLeader(member) === true);
    // A log without its start does not show whether there is a leader.
    const isUntold = evidence.verdict === undefined && !isQuorumLost(evidence, absentVoters(evidence));
    if (absent.length === 0 || !(isLed || isUntold)) return [];
    const mayBeFirewall = !isLed && lastingLinks(evidence, "undelivered").length > 0;
    const members = namesOf(absent.map(({ peer }) => peer));
    const removals = (isLed && evidence.access.kind === "connection" ? members : []).map((member) =>
      onlyIf(`${member} is gone for good`, { kind: "remove-member", member }),
    );
    return [
      {
        ...outageOf(evidence, members, []),
        members,
        certainty: mayBeFirewall ? "possible" : "likely",
        test: mayBeFirewall
          ? "if etcd runs there, a firewall or a route drops the packets to its peer port"
          : undefined,
        what: `${namesText(members)} ${members.length === 1 ? "does" : "do"} not run, or cannot be reached`,
        evidence: absent.slice(0, 2).map(({ sign }) => sign),
        remedies: [
          { kind: "start", members },
          onlyIf("that fails", byHand`give doctor the log with --logs FILE`),
          ...removals,
        ],
        explains: isLed ? undefined : [{ id: "waits-for-quorum" }],
      },
    ];
  },
};
