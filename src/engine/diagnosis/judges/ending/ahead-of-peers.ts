import { byHand, etcdctl, namesText, onlyIf } from "../../../../base/errors/advice.ts";
import type { Found, Judge } from "../../finding.ts";
import { eventsOfLastRun, isExcerptOf, spanOf } from "../log-events.ts";

/**
 * A member that starts is behind its peers as a rule. Where they have skipped writes, they never reach its revision, and
 * its check passes without a comparison (etcd-io/etcd#13766).
 */
export const aheadOfPeers: Judge = {
  id: "ahead-of-peers",
  texts: ["failed hash kv request", "required revision is a future revision"],
  cause:
    "at its start, a member has a revision that its peers lack: their data differs, or they were still catching up",
  remedy: "compare the members' revisions and hashes",
  judge: ({ members, verdict }) =>
    members.flatMap((member): Found[] => {
      const events = eventsOfLastRun(member, "peer-lacks-revision");
      const peers = [...new Set(events.map(({ fields }) => fields["peer"] ?? ""))];
      const isAtStart = eventsOfLastRun(member, "hash-check-at-start").length > 0;
      // Members that were asked have given their hashes.
      if (verdict !== undefined || !isAtStart || peers.length < 2) return [];
      const { name } = member;
      return [
        {
          ...spanOf(events),
          members: [],
          symptom: `${name} could not compare its data with that of its peers`,
          impact: isExcerptOf(member, events) ? "member" : "note",
          certainty: "possible",
          what: `the members' data may differ, as after a crash of etcd 3.5.0 to 3.5.2: ${name} has started with a revision that its peers lack`,
          evidence: [`log of ${name}, asking ${namesText(peers)}: ${events.at(-1)?.text}`],
          test: "members with the same applied index must have the same revision; if they do, the peers were only behind",
          remedies: [
            byHand`compare them with ${etcdctl("endpoint", "status", "--cluster", "--write-out", "json")}`,
            onlyIf(
              "they differ",
              byHand`copy every data directory, and run doctor with the --endpoints of all members, to find the one that differs`,
            ),
          ],
        },
      ];
    }),
};
