/** The whole time of `quorate drill --all` on the tutorial's three hosts. */
import { verdictsIn } from "../../test/lab/drill-traces.ts";
import { createLab } from "../../test/lab/lab.ts";
import { Operator } from "../../test/lab/operator.ts";
import { said } from "../../test/support/ended.ts";
import { allDrills } from "../../src/cluster-file/drill.ts";
import type { Case } from "../cases.ts";
import { repeat } from "../measure.ts";

export const drills: Case = {
  name: "drills",
  title: "every drill but lose-host runs on three hosts",
  needsLab: true,
  runs: 3,
  async measure(runs) {
    const lab = await createLab();
    try {
      const operator = await Operator.of(lab);
      const up = await operator.quorate(["up", "--yes"]);
      if (up.code !== 0) throw new Error(said(up));
      const ours = await repeat(runs, () => timeOf(operator));
      const what = "`quorate drill --all` on three hosts, whole process";
      return [{ name: "drills", kind: "time", limit: 180_000, ours, anchor: [], what }];
    } finally {
      await lab.destroy();
    }
  },
};

async function timeOf(operator: Operator): Promise<number> {
  const ended = await operator.quorate(["drill", "--all", "--yes", "--name", "lab", "--json"], { timeout: 900_000 });
  const verdicts = verdictsIn(ended.stdout);
  if (ended.code !== 0 || verdicts.length !== allDrills.length) throw new Error(verdicts.join("\n"));
  return ended.took;
}
