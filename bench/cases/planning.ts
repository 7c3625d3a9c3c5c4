/** CPU time of a plan. Planning does no I/O, so this is its whole cost. */
import type { Case } from "../cases.ts";
import { cpu } from "../../test/proof/proof.ts";
import { costly, planSeven, worldOfSeven } from "../../test/proof/seven.ts";

export const planning: Case = {
  name: "planning",
  title: "CPU time of a plan for seven members",
  needsLab: false,
  runs: 15,
  async measure(runs) {
    return costly.map((change) => {
      const ours = Array.from({ length: runs }, () => {
        const world = worldOfSeven(change);
        const begin = cpu();
        planSeven(world);
        return cpu() - begin;
      });
      const name = `planning-${change.replaceAll(" ", "-")}`;
      return {
        name,
        kind: "time",
        limit: 50,
        ours,
        anchor: [],
        what: `CPU time of a plan for seven members: ${change}`,
      };
    });
  },
};
