import { QuorateError } from "../../base/errors/errors.ts";
import { isEmpty, type Plan } from "../../engine/plan/plan.ts";
import { platformKeeps, platformOfCluster } from "../../platforms/of-cluster.ts";
import { whileLocked } from "../run/locking.ts";
import { planOf, survey } from "../run/survey/survey.ts";
import { demandSameName, obtainConsent, type NameOptions } from "../run/consent.ts";
import type { Context } from "../connect/context.ts";
import { demandNotAborted, makeChange, type Change } from "../run/change.ts";
import type { ChangeOptions } from "../run/options.ts";
import type { ChangeResult } from "../run/result.ts";

export interface DestroyOptions extends ChangeOptions, NameOptions {
  /** Members whose hosts are gone for good. */
  readonly remove?: readonly string[] | undefined;
}

/**
 * Remove everything of the cluster except journals, snapshots, backups and their keys. Of a cluster of
 * kubeadm, only quorate's own files are removed.
 */
export const destroy = (context: Context, options: DestroyOptions): Promise<ChangeResult> =>
  context.inWorld({}, async (spec, world) => {
    demandSameName(spec.name, options);
    const change: Change = {
      spec,
      world,
      planning: { goal: "absent", remove: options.remove ?? [] },
      question: platformKeeps(spec, "nodes")
        ? `This gives ${spec.name} back to ${platformOfCluster(spec).name}. Its members and their data stay.`
        : `This removes ${spec.name} with all its data.`,
      needsName: true,
    };
    const result = await makeChange(context, change, options);
    if (result.outcome !== "done" || result.report !== undefined || options.dryRun === true) return result;
    await obtainConsent(options, { cluster: spec.name, text: change.question, plan: undefined, needsName: true });
    demandNotAborted(options);
    await whileLocked(spec, world, context.command, () => forget(change, result.plan));
    return result;
  });

/** Delete the records, unless the hosts have changed since the plan. @throws QuorateError E_CHANGED */
async function forget({ spec, world, planning }: Change, { before }: Plan): Promise<void> {
  const now = planOf(await survey(spec, world, "absent"), planning);
  if (!isEmpty(now) || now.problems.some(({ severity }) => severity !== "warn"))
    throw new QuorateError("E_CHANGED", "hosts or members have changed since the plan was made; nothing was removed");
  for (const { name, paths } of spec.members) {
    const had = before.members[name]?.directories[paths.state];
    const has = now.before.members[name]?.directories[paths.state];
    const remove = [{ do: "remove", path: paths.state, data: false }] as const;
    if (had === undefined && has !== undefined) await world.host(name).act(remove); // Taking the lock has created it.
  }
  await world.ledger.forget();
}
