/** Adds to the facts what a recovery has recorded. */
import { everyone, type Spec } from "../../cluster-file/spec.js";
import type { Formed } from "../../adapters/records/ledger.js";
import { withMember, type Facts } from "./facts.js";
import { reachableHost, type Observation } from "./observation.js";
import { isOldMember, latestRecovery, progressOf, readRecovery, recoveryPath } from "./recovery-record.js";

/** Old members have the cluster's ID, so only the record shows that they must not be started. */
export function withRecovery(spec: Spec, observation: Observation, formed: Formed | undefined, facts: Facts): Facts {
  const recovery = latestRecovery(observation, facts.formed, formed);
  if (recovery === undefined) return facts;
  return everyone(spec).reduce<Facts>(
    (sum, member) => {
      const { name } = member;
      const own = readRecovery(reachableHost(observation, name)?.texts[recoveryPath(member)], facts.formed);
      const data = facts.members[name]?.data === "ours" && { data: "foreign" as const };
      const old = isOldMember(observation, name, recovery) && { old: true as const, ...data };
      return withMember(sum, name, { recoveryNoted: own && progressOf(own), ...old });
    },
    { ...facts, recovery },
  );
}
