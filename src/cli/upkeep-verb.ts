/** What the verbs share that stop, restart or maintain the members as they are. */
import type { Command } from "commander";
import { surveyDatabase, type DatabaseSurveyOptions } from "../use-cases/change/survey-database.js";
import type { Goal } from "../engine/plan/plan.js";
import type { Spec } from "../cluster-file/spec.js";
import type { World } from "../world/world.js";
import { demandConsent } from "./ask.js";
import { planAndApply, type RunResult } from "./plan-and-apply.js";
import { declareSecrets, type SecretOptions } from "./secrets.js";
import type { Session } from "./session.js";
import { declareChange, demandMembers, type ChangeOptions } from "./verb.js";
import { inWorld } from "./world.js";

export interface UpkeepOptions extends SecretOptions, ChangeOptions {
  readonly acceptDowntime?: boolean;
}

export interface UpkeepRequest {
  readonly goal: Goal;
  /** What to find out about the database before planning. */
  readonly question?: DatabaseSurveyOptions;
  /** Members that the operator named. */
  readonly only?: readonly string[];
  /** The question that is asked after the plan was printed. */
  readonly consent: (cluster: string) => string;
  /** Called after success. @returns an exit code other than 0, if any */
  readonly ended?: (spec: Spec, world: World, result: RunResult) => Promise<number | undefined>;
}

/** @param pauses members are unavailable for a while, so downtime may have to be accepted */
export function declareUpkeep(command: Command, { pauses = false } = {}): void {
  if (pauses) command.option("--accept-downtime", "continue although the cluster is unavailable meanwhile");
  declareSecrets(declareChange(command));
}

export const runUpkeep = (
  session: Session,
  options: UpkeepOptions & Parameters<typeof inWorld>[1],
  request: UpkeepRequest,
): Promise<number> =>
  inWorld(session, options, async (spec, world) => {
    demandMembers(spec, request.only ?? []);
    const { question } = request;
    const result = await planAndApply(session, spec, world, {
      goal: request.goal,
      steal: options.stealLock,
      planning: { downtime: options.acceptDowntime ?? false, only: request.only },
      ...(question && { closer: (surveyed) => surveyDatabase(surveyed, world, question) }),
      consent: ({ cluster }) => demandConsent(session, request.consent(cluster), options),
    });
    return (result.code === 0 ? await request.ended?.(spec, world, result) : undefined) ?? result.code;
  });
