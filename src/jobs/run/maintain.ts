/** The jobs whose plans only send requests to etcd. They work with a cluster file, and with a connection alone. */
import { specBehind, type Connection } from "../../cluster-file/connection.ts";
import type { Plan } from "../../engine/plan/plan.ts";
import { withProvenVoters } from "../../engine/plan/stalled-voters.ts";
import { withAdviceFor } from "../../platforms/of-cluster.ts";
import { openUpkeep } from "../../world/open-upkeep.ts";
import type { HostSite, Site, UpkeepWorld } from "../../world/upkeep-world.ts";
import type { KeyWriter } from "../../world/world.ts";
import type { Context } from "../connect/context.ts";
import { readDisks } from "../connect/machines/read-disks.ts";
import { applyPlan } from "./apply-plan.ts";
import { carryOut, makeChange, type Change } from "./change.ts";
import type { ChangeOptions } from "./options.ts";
import { planAgain } from "./plan-again.ts";
import { applyListed, planListed, type UpkeepPlanning } from "./plan-listed.ts";
import { preparedOf, type Prepared } from "./prepared.ts";
import type { ChangeResult } from "./result.ts";
import { untilSettled } from "./settled-plan.ts";
import { surveyListed } from "./survey/survey-listed.ts";
import type { Survey } from "./survey/survey.ts";

export interface Maintenance<More extends object = object> {
  readonly planning: UpkeepPlanning;
  /** The text for `confirm`. */
  question(cluster: string): string;
  /** Replaces the question for a plan on endpoints that needs the cluster's name. */
  warning?(plan: Plan): string | undefined;
  /** Adds to the survey what only this plan needs. */
  closer<C extends Connection>(surveyed: Survey<C>, world: Site["world"]): Promise<Survey<C>>;
  /** Called before a run that writes keys. */
  keyWriter?(): KeyWriter;
  /** Adds to the result of a run that has reached its goal. */
  afterDone?(site: Site): Promise<More>;
}

export async function maintain<More extends object>(
  context: Context,
  options: ChangeOptions,
  job: Maintenance<More>,
): Promise<ChangeResult | (ChangeResult & More)> {
  const complete = async (result: ChangeResult, site: Site): Promise<ChangeResult> =>
    result.report?.outcome === "done" ? { ...result, ...(await job.afterDone?.(site)) } : result;
  if (specBehind(await context.readConnection()) !== undefined)
    return context.inWorld({ readsQuota: true }, async (spec, world) => {
      const site = { spec, world };
      return complete(await makeChange(context, changeOnHosts(job, site), options), site);
    });
  return context.inConnection(async (connection, opened) => {
    const site = { spec: connection, world: openUpkeep(opened) };
    try {
      const result = await changeOnEndpoints(context, site, options, job);
      return await complete(result, { ...site, spec: result.survey.spec });
    } catch (error) {
      throw withAdviceFor(connection, error);
    }
  });
}

export const changeOnEndpoints = (
  context: Context,
  site: Site<Connection, UpkeepWorld>,
  options: ChangeOptions,
  job: Maintenance,
): Promise<ChangeResult> =>
  planAgain(async () => carryOut(context, await prepareOnEndpoints(context, job, site), options), options);

function changeOnHosts(job: Maintenance, { spec, world }: HostSite): Change {
  return {
    spec,
    world,
    planning: job.planning,
    // The question may repeat what `closer` has found.
    get question() {
      return job.question(spec.name);
    },
    closer: (surveyed) => job.closer(surveyed, world),
    apply: (run) => applyPlan({ ...run, world: { ...world, keyWriter: job.keyWriter?.() } }),
  };
}

/** Members that were found on hosts are maintained through their API, but a defragmentation needs room on their disks. */
async function withDisks(
  surveyed: Survey<Connection>,
  goal: UpkeepPlanning["goal"],
  context: Context,
): Promise<Survey<Connection>> {
  const { spec, upkeep } = surveyed;
  const defragments = goal === "defragmented" || goal === "writable";
  if (!defragments || spec.machines === undefined || upkeep === undefined) return surveyed;
  return { ...surveyed, upkeep: { ...upkeep, disks: await readDisks(spec, context.options) } };
}

async function prepareOnEndpoints(
  context: Context,
  job: Maintenance,
  { spec: connection, world }: Site<Connection, UpkeepWorld>,
): Promise<Prepared> {
  const { surveyed: survey, plan } = await untilSettled(world.clock, async () => {
    const listed = await surveyListed(connection, world);
    const observation = await withProvenVoters(job.planning.goal, { spec: connection, world }, listed.observation);
    const ofApi = await job.closer({ ...listed, observation }, world);
    const surveyed = await withDisks(ofApi, job.planning.goal, context);
    return { surveyed, plan: planListed(surveyed, job.planning) };
  });
  const warning = job.warning?.(plan);
  const text = warning ?? job.question(connection.name);
  return preparedOf({
    site: { spec: survey.spec, world },
    question: { cluster: survey.spec.name, text, plan, needsName: warning !== undefined },
    plan,
    // Without a cluster file, the `survey.spec` is the connection.
    survey: survey as Survey,
    run: (run) =>
      applyListed({ ...job.planning, ...run, plan, survey, world: { ...world, keyWriter: job.keyWriter?.() } }),
  });
}
