import type { Ending } from "./ending.js";
import { listedSetting, listedSigns } from "./initial-cluster.js";

export const memberCountUnequal: Ending = {
  id: "member-count-unequal",
  texts: ["member count is unequal"],
  cause: "a member joins with an `initial-cluster` that is not the cluster's member list",
  remedy: "correct the one that is wrong",
  leadsTo: ["data-missing"],
  explain: (ended) => {
    const setting = listedSetting(ended);
    const byHand =
      setting === undefined
        ? "add it to the cluster unless it is listed, and start it with every listed member in --initial-cluster"
        : `start it with ${setting}; first remove from the cluster any of these that is gone for good, and leave it out`;
    return {
      clause: "its initial-cluster is not the cluster's member list",
      what: `the initial-cluster of ${ended.member.name} is not the cluster's member list`,
      quote: "member count is unequal",
      signs: listedSigns(ended),
      next: ended.evidence.access.kind === "cluster-file" ? ended.start : byHand,
      restoreIsUseless: true,
    };
  },
};
