import { byHand, onlyIf, otherwise } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { Found, Judge } from "../../finding.ts";
import { showWriters } from "../host-commands.ts";
import { eventsOf, isExcerptOf, linesIn, spanOf } from "../log-events.ts";
import { msText } from "./figures.ts";
import { lateLeader, slowLog } from "./late-leader.ts";

const raiseTimeouts: Remedy = onlyIf(
  "leaders change, and neither can be mended",
  byHand`raise heartbeat-interval and election-timeout on all members`,
);

/** Healthy members log the same, so it is no fault. But whoever has cut these lines out wants to know what they mean. */
export const briefDelays: Judge = {
  id: "brief-delays",
  texts: ["apply request took too long", "failed to send out heartbeat on time"],
  cause:
    "an excerpt ends with a few requests or heartbeats that are a little late, which proves no fault; a slow disk is likeliest",
  remedy: "time the syncs of its disk",
  judge: (evidence) =>
    evidence.members.flatMap((member): Found[] => {
      const events = eventsOf(member, "slow-request", "late-heartbeat");
      const isJudged = (lateLeader(evidence, member) ?? slowLog(evidence, member)) !== undefined;
      const hasOtherSigns = eventsOf(member, "slow-sync", "large-read", "warning", "error", "fatal").length > 0;
      if (!isExcerptOf(member, events) || isJudged || hasOtherSigns) return [];
      const { name } = member;
      const isLeader = events.some(({ kind }) => kind === "late-heartbeat");
      const count = linesIn(events);
      const longestMs = Math.max(...events.map((event) => event.longestMs ?? 0));
      return [
        {
          ...spanOf(events),
          members: [name],
          symptom: `${name} was a little late with ${isLeader ? "heartbeats" : "requests"}`,
          impact: "note",
          certainty: "possible",
          what: `the disk of ${name} may be slow, as network storage often is, or it may lack CPU; healthy members log such delays now and then`,
          evidence: [`${name} logged ${count} ${count === 1 ? "delay" : "delays"}, of up to ${msText(longestMs)}`],
          test: "run doctor with --endpoints while it is slow: a disk shows in the time of syncs, a CPU in every request",
          remedies: [
            onlyIf(
              "its syncs are slow",
              byHand`move its data to a faster disk, or stop the other writers on this one, which ${showWriters} lists`,
            ),
            otherwise(byHand`see whether it gets enough CPU`),
            ...(isLeader ? [raiseTimeouts] : []),
          ],
        },
      ];
    }),
};
