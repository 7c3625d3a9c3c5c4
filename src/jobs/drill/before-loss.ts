/** What lose-data and lose-host do before their fault. Each throws QuorateError, and there is then no fault. */
import { QuorateError, QuorateErrors } from "../../base/errors/errors.js";
import type { MemberSpec, Spec } from "../../cluster-file/spec.js";
import { errorOf } from "../../data/backup/failure.js";
import { closedPort } from "../heal/spare-ports.js";
import { surveySpare, withSpare } from "../heal/survey-spare.js";
import { backup } from "../backup/backup.js";
import type { Context } from "../connect/context.js";
import type { JobOptions } from "../run/job.js";
import { rehearse } from "../rehearse/rehearse.js";

/** @returns the backup's name */
export async function takeTestedBackup(context: Context, options: JobOptions): Promise<string> {
  const { verified, problems } = await backup(context, { ...options, verify: true }).catch((error: unknown) => {
    throw error instanceof QuorateErrors ? error.problems[0] : error;
  });
  if (verified !== undefined && verified.proven.length > 0) return verified.name;
  const [problem] = problems;
  throw problem ? errorOf(problem) : new QuorateError("E_DRILL", "no backup has passed a test restore");
}

export async function rehearseRebuild(context: Context, member: string, options: JobOptions): Promise<void> {
  const [obstacle] = (await rehearse(context, { ...options, repair: "rebuild", member })).obstacles;
  if (obstacle === undefined) return;
  throw new QuorateError("E_DRILL", `the rehearsal of the repair has failed: ${obstacle.message}`, {
    found: obstacle.found,
    next: obstacle.next,
  });
}

/** @returns why the spare could not join; undefined when it could */
export const trySpare = (
  context: Context,
  spec: Spec,
  spare: MemberSpec,
  how: { readonly serving: readonly MemberSpec[]; readonly isPortsOnly: boolean },
): Promise<string | undefined> =>
  context.inWorld({ spec: withSpare(spec, spare), observing: true }, async (_, world) => {
    try {
      const fault = how.isPortsOnly ? undefined : await surveySpare(spare, spec, world);
      return fault ?? (await closedPort(spare, how.serving, world));
    } catch (error) {
      if (error instanceof QuorateError) return error.message;
      throw error;
    }
  });
