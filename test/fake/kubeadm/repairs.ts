/** The verbs that repair members, in a world of nodes. */
import { surveyDatabase } from "../../../src/jobs/run/survey/survey-database.ts";
import { planRecovery } from "../../../src/jobs/recover/plan-recovery.ts";
import type { Diagnosis } from "../../../src/engine/recovery/diagnosis.ts";
import type { RecoveryOptions } from "../../../src/engine/recovery/situation.ts";
import { attempt, type Attempt, type AttemptOptions } from "../attempt.ts";
import type { KubeadmWorld } from "./kubeadm-world.ts";

export const rebuild = (world: KubeadmWorld, member: string, options: AttemptOptions = {}): Promise<Attempt> =>
  attempt(world, {
    ...options,
    goal: "rebuilt",
    closer: (surveyed, session) => surveyDatabase(surveyed, session, { rebuild: member, force: true }),
  });

export interface Recovery extends Attempt {
  readonly diagnosis: Diagnosis;
}

/** More cases than a cluster of five can have one after the other. */
const mostCases = 6;

/** Repairs one case after the other, as `quorate recover` does. @returns one attempt for each */
export async function recover(
  world: KubeadmWorld,
  options: AttemptOptions & RecoveryOptions = {},
): Promise<Recovery[]> {
  const repairs: Recovery[] = [];
  while (repairs.length < mostCases) {
    const session = world.session();
    // The fake etcd does not skip revisions.
    const { diagnosis, surveyed, planning } = await planRecovery(world.spec, session, { ...options, bumpRevision: 0n });
    await session.close();
    const repair = await attempt(world, { ...options, ...planning, closer: async () => surveyed });
    repairs.push({ ...repair, diagnosis });
    const hasEnded = repair.report?.outcome === "done" || repair.report?.outcome === "degraded";
    if (!hasEnded || diagnosis.record !== undefined) return repairs;
  }
  throw new Error(`the recovery does not end: ${repairs.map(({ diagnosis }) => diagnosis.summary).join("\n")}`);
}
