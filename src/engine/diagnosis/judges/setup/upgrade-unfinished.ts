import { byHand, etcdctl } from "../../../../base/errors/advice.ts";
import type { Found, Judge } from "../../finding.ts";
import { eventsOfLastRun, goesOn, isExcerptOf, isFollowedBy, linesIn, spanOf } from "../log-events.ts";

/** Every rolling upgrade logs these lines for some minutes. */
const usualUpgradeMs = 600_000;

export const upgradeUnfinished: Judge = {
  id: "upgrade-unfinished",
  texts: ["has a higher version", "leader found higher-versioned member"],
  cause: "the members run different versions of etcd: an upgrade is half done",
  remedy: "upgrade the remaining members, one at a time",
  judge: (evidence) =>
    evidence.members.flatMap((member): Found[] => {
      const events = eventsOfLastRun(member, "upgrade-unfinished");
      const last = events.at(-1);
      // Members that can be asked tell their versions themselves.
      if (last === undefined || member.api !== undefined || !goesOn(evidence, member, events)) return [];
      if (isFollowedBy(member, last, "cluster-version-updated", "stop")) return [];
      const { name } = member;
      const { since = 0, until = 0 } = spanOf(events);
      return [
        {
          ...spanOf(events),
          members: [],
          symptom: "the members run different versions of etcd",
          impact: isExcerptOf(member, events) || until - since > usualUpgradeMs ? "risk" : "note",
          certainty: "likely",
          what: `an upgrade is half done: a peer runs a newer etcd than ${name}`,
          evidence: [`log of ${name} (${linesIn(events)}×): ${last.text}`],
          remedies: [
            byHand`see the versions with ${etcdctl("endpoint", "status", "--cluster")}`,
            byHand`upgrade the older members one at a time, and skip no minor version`,
          ],
        },
      ];
    }),
};
