/** Adds to the facts which data has the cluster's ID, and is not its member's all the same. */
import { everyone, type Spec } from "../../cluster-file/spec.ts";
import type { Formed } from "../../adapters/records/ledger.ts";
import { otherOwner } from "./data-owner.ts";
import { withMember, type Facts } from "./facts.ts";
import { replacedData } from "./founded-anew.ts";
import { freshest } from "./member-list.ts";
import { reachableHost, type Observation } from "./observation.ts";
import { isOldMember, latestRecovery, progressOf, readRecovery, recoveryPath, removedBy } from "./recovery-record.ts";

export const withOwners = (spec: Spec, observation: Observation, formed: Formed | undefined, facts: Facts): Facts =>
  withMisplaced(
    spec,
    observation,
    formed,
    withRecovery(spec, observation, formed, withReplaced(spec, observation, facts)),
  );

/** A marker of other data counts as none, so that it is written again once the operator has accepted the data. */
const withReplaced = (spec: Spec, observation: Observation, facts: Facts): Facts =>
  spec.members
    .filter(({ name }) => replacedData(spec, observation, name) !== undefined)
    .reduce((sum, { name }) => withMember(sum, name, { marker: "no" }), facts);

/** While no member serves, the last member list in the operator's records tells whose data lies where. */
function withMisplaced(spec: Spec, observation: Observation, formed: Formed | undefined, facts: Facts): Facts {
  const live = freshest(observation)?.members;
  const recorded = formed?.clusterId === facts.formed ? (formed.members ?? []) : [];
  // A recovery outdates it: the survivor keeps the ID that was in its data.
  const removed = facts.recovery === undefined ? [] : removedBy(facts.recovery);
  const listed = live ?? (recorded.some(({ id }) => removed.includes(id)) ? [] : recorded);
  return spec.members.reduce((sum, { name }) => {
    const dataOf = facts.members[name]?.data === "ours" ? otherOwner(spec, observation, name, listed) : undefined;
    return dataOf === undefined ? sum : withMember(sum, name, { data: "foreign", dataOf });
  }, facts);
}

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
