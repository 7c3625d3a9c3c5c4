import { byHand } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { Ending } from "./ending.ts";
import { listedSetting, listedSigns } from "./initial-cluster.ts";

export const memberCountUnequal: Ending = {
  id: "member-count-unequal",
  texts: ["member count is unequal"],
  cause: "a member joins with an `initial-cluster` that is not the cluster's member list",
  remedy: "correct the one that is wrong",
  leadsTo: ["data-missing"],
  explain: (ended) => {
    const setting = listedSetting(ended);
    const correction: Remedy[] =
      setting === undefined
        ? [byHand`add it to the cluster unless it is listed, and give it every listed member in --initial-cluster`]
        : [
            byHand`remove from the cluster any listed member that is gone for good, and leave that member out of the setting in the next step`,
            setting,
          ];
    return {
      clause: "its initial-cluster is not the cluster's member list",
      what: `the initial-cluster of ${ended.member.name} is not the cluster's member list`,
      quote: "member count is unequal",
      signs: listedSigns(ended),
      remedies: [...(ended.evidence.access.kind === "cluster-file" ? [] : correction), ended.start],
      restoreIsUseless: true,
    };
  },
};
