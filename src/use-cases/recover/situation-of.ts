import { factsOf } from "../../engine/observe/facts-of.js";
import type { Facts } from "../../engine/observe/facts.js";
import { servingIn, type Observation } from "../../engine/observe/observation.js";
import { possibleQuorum } from "../../engine/observe/quorum.js";
import { revisionAfter } from "../../engine/plan/revision-bump.js";
import type { RecoveryOptions, Situation } from "../../engine/recovery/situation.js";
import type { Survey } from "../change/survey.js";

export function situationOf({ spec, observation, versions, formed }: Survey, options: RecoveryOptions): Situation {
  const facts = factsOf(spec, observation, versions, formed);
  // The survivor may have been left behind at any time since the cluster was formed.
  const since = Date.parse(formed?.at ?? "") || observation.at;
  const usualBump = revisionAfter([{ revision: 0n, at: since }], observation.at);
  return { spec, observation, facts, options, hasQuorum: mayBeLed(observation, facts), usualBump };
}

/**
 * A member names its leader for an election timeout or two after the quorum is lost. A leader itself is believed until
 * it steps down, since its WAL grows until then.
 */
function mayBeLed({ etcd }: Observation, facts: Facts): boolean {
  const led = servingIn(etcd).filter(({ status }) => status.leaderId !== "0");
  if (led.some(({ status }) => status.leaderId === status.memberId)) return true;
  return led.length > 0 && possibleQuorum(facts).spare >= 0;
}
