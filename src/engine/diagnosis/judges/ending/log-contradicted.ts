import type { Ending } from "./ending.ts";
import { replaceData } from "./replace-data.ts";

export const logContradicted: Ending = {
  id: "log-contradicted",
  texts: ["conflict with committed entry", "unexpected committed entry index", "missing log entry"],
  cause: "the member's Raft log has a gap, or contradicts the leader's: its files are damaged, or of another history",
  remedy: "rebuild the member",
  liesIn: "data",
  explain: ({ evidence, member }) => ({
    clause: "its Raft log has a gap, or contradicts the leader's",
    what: `the Raft log of ${member.name} has a gap, or contradicts the leader's: its files are damaged, or from before a restore or a forced new cluster`,
    certainty: "likely",
    remedies: replaceData(evidence, member),
    prevent: "after a restore or a forced new cluster, start no member on its old data",
  }),
};
