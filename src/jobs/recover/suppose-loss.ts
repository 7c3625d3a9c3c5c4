/** The diagnosis that a cluster with a quorum would get if all members but one lost their data. Only for a rehearsal. */
import { QuorateError } from "../../base/errors/errors.ts";
import { reachableHost } from "../../engine/observe/observation.ts";
import { withholding } from "../../engine/observe/withhold.ts";
import { diagnose } from "../../engine/recovery/diagnose.ts";
import type { Diagnosed } from "../../engine/recovery/diagnosis.ts";
import type { RecoveryOptions } from "../../engine/recovery/situation.ts";
import type { Survivor } from "../../engine/recovery/survivor.ts";
import type { World } from "../../world/world.ts";
import type { Survey } from "../run/survey/survey.ts";
import { situationOf } from "./situation-of.ts";

/** @param served the members, as a survey with a quorum has read them @throws QuorateError E_HOST_*, E_USAGE */
export async function supposeLoss(
  surveyed: Survey,
  world: World,
  options: RecoveryOptions,
  served: readonly Survivor[],
): Promise<Diagnosed> {
  const { spec, observation } = surveyed;
  const survivor = survivorAmong(served, surveyed, options);
  const victims = spec.members.map(({ name }) => name).filter((name) => name !== survivor.name);
  // The operator would have to say so of the members whose hosts were not named.
  const gone = [...victims, ...(survivor.store?.members ?? []).map(({ id }) => id)];
  const left = situationOf({ ...surveyed, observation: withholding(spec, observation, victims) }, { ...options, gone });
  const withoutPeers = { ...world, cluster: { ...world.cluster, peerServes: async () => false } };
  const { diagnosis, survivors } = await diagnose({ ...left, hasQuorum: false, isSupposed: true }, withoutPeers);
  const summary = `The cluster has a quorum. Its loss is supposed, with ${survivor.name} as the survivor.`;
  return { survivors, diagnosis: { ...diagnosis, summary, isSupposed: true } };
}

function survivorAmong(served: readonly Survivor[], { observation }: Survey, { from }: RecoveryOptions): Survivor {
  const candidates = served
    .filter(({ name, store, damage }) => reachableHost(observation, name) && store && damage === undefined)
    .toSorted((a, b) => Number(b.leads === true) - Number(a.leads === true));
  const survivor = candidates.find(({ name }) => name === (from ?? name));
  if (survivor !== undefined) return survivor;
  const message = `no sound member${from === undefined ? "" : ` ${from}`} has files that can be read`;
  throw new QuorateError("E_USAGE", message, { expected: candidates.map(({ name }) => name).join(", ") });
}
