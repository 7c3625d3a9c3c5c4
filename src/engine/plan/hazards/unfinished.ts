import { byHand, quorate } from "../../../base/errors/advice.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { reachableHost } from "../../observe/observation.ts";
import { latestRestore } from "../../observe/restore-record.ts";
import type { HazardCheck } from "../hazards.ts";
import { refuse } from "../plan.ts";
import { recoveryHazards } from "./recovery.ts";
import { settingOf } from "../../observe/member-start.ts";
import { isFenced } from "../../../cluster-file/fence.ts";

/** Any other change would open fenced members to clients before their data was checked. */
export const unfinishedHazards: HazardCheck = (context) => {
  const { spec, observation } = context;
  if (latestRestore(spec, observation)?.phases.some((phase) => phase !== "done") === true)
    return [
      refuse(
        "E_UNFINISHED",
        undefined,
        "a restore is unfinished",
        adviceFor(spec, byHand`run ${quorate("restore")}, which continues it`),
      ),
    ];
  // A host that was down at the end of a recovery still has a fenced unit, which is then replaced like any other.
  if (context.facts.recovery !== undefined) return recoveryHazards(context);
  const names = spec.members
    .filter((member) => isFenced(settingOf(member, reachableHost(observation, member.name), "listen-client-urls")))
    .map(({ name }) => name);
  if (names.length === 0) return [];
  return [refuse("E_UNFINISHED", undefined, `a restore or a recovery is unfinished on ${names.join(", ")}`)];
};
