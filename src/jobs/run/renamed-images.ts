/** The pods whose image a run has not left as their owner wrote it. */
import type { ContainerState } from "../../adapters/host/host.js";
import { QuorateError } from "../../base/errors/errors.js";
import { asFailure } from "../../data/backup/failure.js";
import type { Problem } from "../../engine/plan/plan.js";

/** A pod that cannot be read must not fail a run that has ended. The plan's warning stands for it. */
export async function renamedImages(
  members: readonly string[],
  stateOf: (member: string) => Promise<Pick<ContainerState, "renamedImage">>,
): Promise<Problem[]> {
  async function problemsOf(member: string): Promise<Problem[]> {
    const state = await stateOf(member).catch(asFailure);
    if (state instanceof QuorateError || state.renamedImage === undefined) return [];
    const { written, digest } = state.renamedImage;
    const message = `the pod of ${member} has its image as ${digest} in place of ${written}, to skip kubelet's back-off`;
    const next = "nothing is needed: it is the same image. Its name returns when the pod is replaced, as by a rollout";
    return [{ code: "E_STOP_EFFECT", member, severity: "warn", message, next }];
  }
  return (await Promise.all(members.map(problemsOf))).flat();
}
