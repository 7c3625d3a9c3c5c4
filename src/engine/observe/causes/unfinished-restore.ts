import { restoreFacts } from "../restore-facts.js";
import type { CauseFinder } from "./cause.js";
import { heldMembers } from "./nodes/manifest-stopped.js";

/** During a restore, members are stopped or fenced on purpose, and other commands refuse. */
export const unfinishedRestore: CauseFinder = (evidence) => {
  const observation = { ...evidence.observation, trust: {} };
  const isBegun = evidence.spec.members.some((member) => restoreFacts(observation, member).restore !== undefined);
  const members = heldMembers(evidence);
  if (!isBegun || members.length === 0) return [];
  return [
    {
      id: "unfinished-restore",
      members,
      what: "a restore is unfinished",
      evidence: [],
      next: "unless it still runs, run `quorate restore`, which continues it",
    },
  ];
};
