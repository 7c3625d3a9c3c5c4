/** Reports a compaction that avoids a rewrite, and refuses one for which no safe revision is known. */
import type { Connection } from "../../../cluster-file/connection.js";
import { hazardNamed } from "../../../base/versions/hazards.js";
import type { HazardCheck } from "../hazards.js";
import { refuse } from "../plan.js";
import { isFull } from "../rules/reliable-members.js";
import { noUpkeep } from "../upkeep.js";
import { soundHazards } from "./upkeep.js";

export const rewriteHazards: HazardCheck<Connection> = (context) => {
  const { request, goal, facts } = context;
  const { compactTo, rewrites } = request.upkeep ?? noUpkeep;
  if (rewrites === undefined || (goal === "writable" && !isFull(facts))) return [];
  // These also keep a member from answering.
  if (soundHazards(context).length > 0) return [];
  const { wanted, count, why } = rewrites;
  const { text, source, next } = hazardNamed("compact-at-rewrite");
  const danger = `${text} (${source})`;
  if (why !== undefined) {
    const message = `revision ${BigInt(wanted) - BigInt(count)} could not be read (${why}); ${danger}`;
    return [refuse("E_COMPACT", undefined, message, "run the same command again, as a user who may read all keys")];
  }
  const which = count === 1 ? `revision ${wanted} is a rewrite` : `the ${count} revisions up to ${wanted} are rewrites`;
  if (compactTo === "") return [refuse("E_COMPACT", undefined, `${which}; ${danger}`, next)];
  const message = `${which}, so history is kept from revision ${compactTo} on; ${danger}`;
  return [{ code: "E_COMPACT", member: undefined, message, severity: "warn", next }];
};
