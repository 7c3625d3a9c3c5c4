import { factsOf } from "../../engine/observe/facts-of.ts";
import { servingIn } from "../../engine/observe/observation.ts";
import { revisionAfter } from "../../engine/plan/revision-bump.ts";
import type { RecoveryOptions, Situation } from "../../engine/recovery/situation.ts";
import type { Survey } from "../run/survey/survey.ts";

export function situationOf({ spec, observation, versions, formed }: Survey, options: RecoveryOptions): Situation {
  const hasQuorum = servingIn(observation.etcd).some(({ status }) => status.leaderId !== "0");
  const facts = factsOf(spec, observation, versions, formed);
  // The survivor may have been left behind at any time since the cluster was formed.
  const since = Date.parse(formed?.at ?? "") || observation.at;
  const usualBump = revisionAfter([{ revision: 0n, at: since }], observation.at);
  return { spec, observation, facts, options, hasQuorum, usualBump };
}
