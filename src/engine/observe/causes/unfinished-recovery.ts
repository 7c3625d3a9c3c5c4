import { reachableHost } from "../observation.js";
import { latestRecovery } from "../recovery-record.js";
import type { CauseFinder } from "./cause.js";
import { heldMembers } from "./nodes/manifest-stopped.js";

/** During a recovery, members are stopped on purpose, and other commands refuse. */
export const unfinishedRecovery: CauseFinder = (evidence) => {
  const observation = { ...evidence.observation, trust: {} };
  const isBegun = evidence.spec.members.some(({ name }) => {
    const data = reachableHost(observation, name)?.data;
    const record = data?.kind === "member" ? latestRecovery(observation, data.clusterId) : undefined;
    return record !== undefined && record.phase !== "done";
  });
  const members = heldMembers(evidence);
  if (!isBegun || members.length === 0) return [];
  return [
    {
      id: "unfinished-recovery",
      members,
      what: "a recovery is unfinished",
      evidence: [],
      next: "unless it still runs, run `quorate recover`, which continues it",
    },
  ];
};
