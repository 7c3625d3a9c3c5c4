import { QuorateError } from "../../base/errors/errors.ts";
import { withFindings } from "../observe/facts.ts";
import { compareHashes } from "../observe/hashes.ts";
import type { StepBase, StepKind } from "./step.ts";

/** Check that members have the same HashKV. */
export interface CompareData extends StepBase<"compare-data"> {
  readonly members: readonly string[];
}

export const compareData: StepKind<CompareData> = {
  kind: "compare-data",
  risk: "none",
  actsOn: "cluster",
  guardedBy: ["cluster"],
  timeoutMs: 120_000,
  title: ({ members }) => `compare HashKV of ${members.join(", ")}`,
  guard({ members }, now) {
    const late = members.find((name) => now.members[name]?.caughtUp !== "yes" || now.members[name].learner);
    return late === undefined
      ? undefined
      : { code: "E_NOT_CAUGHT_UP", message: `${late} has not caught up as a voter` };
  },
  effect: (_step, now) => withFindings(now, { sameData: true }),
  async run(step, { world, urlOf }) {
    const members = step.members.map((name) => ({ name, client: { url: urlOf(name) } }));
    // A member that was just promoted may not know that yet, and gives no hash until then.
    for (let attempts = 10; ; attempts -= 1) {
      const compared = await compareHashes({ members }, world.cluster, world.clock);
      if (compared.verdict === "equal") return;
      const found = compared.members.map(({ name, hash, why }) => `${name}: ${why ?? hash}`).join("\n");
      if (compared.verdict === "differ" || attempts === 0)
        throw new QuorateError("E_RECOVERY_CHECK", "the members are not known to have the same data", {
          expected: "one hash",
          found,
        });
      await world.clock.sleep(500);
    }
  },
};
