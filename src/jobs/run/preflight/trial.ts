/** One thing that a repair will need, and that can be tried without changing the cluster. */
import type { Tried } from "../../../adapters/records/rehearsal.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { refuse, type Problem } from "../../../engine/plan/plan.ts";

export interface Trial {
  /** A noun phrase that is the same for every member. */
  readonly what: string;
  /** undefined: it runs on this machine. */
  readonly member: string | undefined;
  /** @returns why it could not be tried, as a clause; undefined when it has worked @throws QuorateError the obstacle */
  run(): Promise<string | undefined>;
}

export interface TrialResults {
  readonly tried: readonly Tried[];
  readonly untried: readonly string[];
  /** Each refuses the plan. */
  readonly obstacles: readonly Problem[];
}

export const noTrials: TrialResults = { tried: [], untried: [], obstacles: [] };

/** Side by side, and all of them, so that the operator learns of every obstacle at once. */
export async function runTrials(trials: readonly Trial[]): Promise<TrialResults> {
  const ended = await Promise.all(trials.map(async (trial) => ({ trial, end: await trial.run().catch(asObstacle) })));
  const worked = ended.filter(({ end }) => end === undefined).map(({ trial }) => trial);
  const skipped = ended.flatMap(({ trial, end }) =>
    typeof end === "string" ? [{ ...trial, what: `${trial.what}: ${end}` }] : [],
  );
  return {
    tried: byWhat(worked),
    untried: byWhat(skipped).map(({ what, members }) =>
      members.length === 0 ? what : `${what} (${members.join(", ")})`,
    ),
    obstacles: ended.flatMap(({ trial, end }) => (end instanceof QuorateError ? [problemOf(end, trial.member)] : [])),
  };
}

export const joinedResults = (one: TrialResults, other: TrialResults): TrialResults => ({
  tried: [...one.tried, ...other.tried],
  untried: [...one.untried, ...other.untried],
  obstacles: [...one.obstacles, ...other.obstacles],
});

export function problemOf(error: QuorateError, member: string | undefined): Problem {
  const { expected, found } = error.details;
  const isRepeated = error.parts.list !== undefined;
  const message = member === undefined ? error.message : error.about(member);
  return { ...refuse(error.code, member, message, error.instructions), expected, ...(!isRepeated && { found }) };
}

function asObstacle(error: unknown): QuorateError {
  if (error instanceof QuorateError) return error;
  throw error;
}

const byWhat = (trials: readonly Trial[]): Tried[] =>
  [...new Set(trials.map(({ what }) => what))].map((what) => ({
    what,
    members: trials.flatMap((one) => (one.what === what ? (one.member ?? []) : [])),
  }));
