/** Reports a compaction that avoids a rewrite, and refuses one for which no safe revision is known. */
import type { Connection } from "../../../cluster-file/connection.ts";
import { hazardNamed } from "../../../base/versions/hazards.ts";
import { withNewRevision } from "../../../base/errors/new-revision.ts";
import { byHand, joined, repeating } from "../../../base/errors/advice.ts";
import { generally } from "../../../base/errors/instructions.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import type { HazardCheck } from "../hazards.ts";
import { refuse } from "../plan.ts";
import { isFull } from "../rules/reliable-members.ts";
import { noUpkeep } from "../upkeep.ts";
import { soundHazards } from "./upkeep.ts";

export const rewriteHazards: HazardCheck<Connection> = (context) => {
  const { request, goal, facts, spec } = context;
  const { compactTo, rewrites } = request.upkeep ?? noUpkeep;
  if (rewrites === undefined || (goal === "writable" && !isFull(facts))) return [];
  // These also keep a member from answering.
  if (soundHazards(context).length > 0) return [];
  const { wanted, count, why } = rewrites;
  const { text, source, next } = hazardNamed("compact-at-rewrite");
  const danger = `${text} (${source})`;
  if (why !== undefined) {
    const message = `revision ${BigInt(wanted) - BigInt(count)} could not be read (${why}); ${danger}`;
    const asReader = repeating`run the same command again, as a user who may read all keys`;
    if (compactTo !== "")
      return [
        {
          code: "E_COMPACT",
          member: undefined,
          message,
          severity: "warn",
          ...generally(byHand`--force accepts this risk; to rule it out`, joined(", ", asReader)),
        },
      ];
    return [
      refuse(
        "E_COMPACT",
        undefined,
        message,
        goal === "compacted"
          ? generally(asReader, joined(", or ", byHand`accept this risk with --force`))
          : generally(asReader),
      ),
    ];
  }
  const which = count === 1 ? `revision ${wanted} is a rewrite` : `the ${count} revisions up to ${wanted} are rewrites`;
  if (compactTo === "") {
    const advice = isFull(facts) ? adviceFor(spec, ...withNewRevision({ kind: "recover-space" })) : next;
    return [refuse("E_COMPACT", undefined, `${which}; ${danger}`, advice)];
  }
  const message = `${which}, so history is kept from revision ${compactTo} on; ${danger}`;
  return [{ code: "E_COMPACT", member: undefined, message, severity: "warn", next }];
};
