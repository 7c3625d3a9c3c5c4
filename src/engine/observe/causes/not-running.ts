import type { CauseFinder } from "./cause.js";
import { dataMissing } from "./data-missing.js";
import { processFailed } from "./process-failed.js";
import { isStopped, namesText, silentMembers } from "./symptoms.js";

/** Members without a process, for which no reason is known. */
export const notRunning: CauseFinder = (evidence) => {
  const explained = [...dataMissing(evidence), ...processFailed(evidence)].flatMap(({ members }) => members);
  const members = silentMembers(evidence)
    .map(({ member }) => member.name)
    .filter((name) => isStopped(evidence, name) && !explained.includes(name));
  if (members.length === 0) return [];
  return [
    {
      id: "not-running",
      members,
      what: `etcd does not run on ${namesText(members)}`,
      evidence: [],
      next: "run `quorate up`, which starts stopped members",
    },
  ];
};
