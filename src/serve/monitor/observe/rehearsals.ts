/** The last rehearsals in the operator's records, whoever has run them. */
import type { Rehearsal, RehearsalProblem } from "../../../adapters/records/rehearsal.ts";
import { adviseOnRehearsals, canRehearse } from "../../../engine/diagnosis/advice/rehearsals.ts";
import type { OpenCluster } from "../../../jobs/watch/open-cluster.ts";
import { rehearsalsOf } from "../../../jobs/watch/records.ts";
import { withoutLogins } from "../problems.ts";
import type { AdviceState, ProblemView, RehearsalsState, RehearsalState } from "../state.ts";

export interface ObservedRehearsals {
  readonly state: RehearsalsState;
  /** What `quorate advise` says about them. */
  readonly advice: readonly AdviceState[];
}

export async function observeRehearsals(cluster: OpenCluster, hasTestedBackup: boolean): Promise<ObservedRehearsals> {
  const { connection } = cluster;
  const last = await rehearsalsOf(cluster);
  return {
    state: { canRun: canRehearse(connection), last: last.rehearsals?.map(rehearsalState), error: last.rehearsalsError },
    advice: adviseOnRehearsals(connection, { ...last, hasTestedBackup, now: Date.now() }),
  };
}

const rehearsalState = (rehearsal: Rehearsal): RehearsalState => ({
  repair: rehearsal.repair,
  at: Date.parse(rehearsal.at),
  subject: rehearsal.subject,
  wouldWork: rehearsal.wouldWork,
  isInconclusive: rehearsal.isInconclusive,
  outageMs: rehearsal.outageSeconds === undefined ? undefined : rehearsal.outageSeconds * 1_000,
  problems: [
    ...rehearsal.obstacles.map((one) => problemView(one, "refuse")),
    ...rehearsal.warnings.map((one) => problemView(one, "warn")),
  ],
  untried: rehearsal.untried,
});

function problemView(problem: RehearsalProblem, severity: ProblemView["severity"]): ProblemView {
  const { code, member, message, found, next } = problem;
  return {
    code,
    severity,
    member,
    message: withoutLogins(found === undefined ? message : `${message}: ${found}`),
    next,
  };
}
