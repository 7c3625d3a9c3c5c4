/** Performs the stages of a drill while clients use the cluster. */
import type { DrillReport } from "../../adapters/records/drill-report.ts";
import { byHand, quorate } from "../../base/errors/advice.ts";
import { count } from "../../base/errors/count.ts";
import { QuorateError, type ErrorCode } from "../../base/errors/errors.ts";
import type { Clock } from "../../base/time/clock.ts";
import { milliseconds } from "../../base/time/monotonic.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { Ending, Report } from "../../engine/apply/apply.ts";
import type { StagesResult } from "../../engine/apply/run-stages.ts";
import { failureOf } from "../../engine/apply/step-events.ts";
import type { Deviation } from "../../engine/conformance/deviation.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import type { Workload } from "./clients/workload.ts";
import type { History } from "./history.ts";
import { judge } from "./oracle/judge.ts";
import type { DrillEvidence } from "./report.ts";
import { changeName, defaultLimits } from "./verdict.ts";

/** Milliseconds for which the clients run before the fault, and after the member is back. */
const calmMs = 3_000;
/** Milliseconds after the control interval, so that no stall of the fault begins in it. */
const gapMs = 500;

export interface Loaded {
  start(): Promise<Workload>;
  /** Wraps the whole time in which the clients run. */
  around<T>(load: Workload, work: () => Promise<T>): Promise<T>;
  stages(): Promise<StagesResult>;
  readonly clock: Clock;
}

/** No stage is performed unless the cluster serves the clients first. That is a failed run, with E_DRILL. */
export async function underLoad(
  loaded: Loaded,
): Promise<StagesResult & Pick<DrillEvidence, "clients" | "heldUp"> & { readonly history: History | undefined }> {
  const delays = recordDelays();
  let load: Workload | undefined;
  let result: StagesResult;
  let history: History | undefined;
  let heldUp: boolean;
  try {
    const started = await loaded.start();
    load = started;
    result = await loaded.around(started, () => afterCalm(started, loaded));
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error;
    result = { outcome: "failed", failure: failureOf(error), stagesDone: 0 };
  } finally {
    try {
      history = await load?.finish();
    } finally {
      heldUp = wasHeldUp(delays());
    }
  }
  return { ...result, history, clients: history && judge(history), heldUp };
}

async function afterCalm(load: Workload, loaded: Loaded): Promise<StagesResult> {
  const { clock } = loaded;
  await load.control(calmMs);
  await clock.sleep(gapMs);
  if (load.acknowledged < defaultLimits.perInterval)
    throw new QuorateError(
      "E_DRILL",
      `only ${count(load.acknowledged, "write was", "writes were")} acknowledged before the fault`,
    );
  return load.during(changeName, () => loaded.stages().finally(() => clock.sleep(calmMs)));
}

/** Failures of the cluster. Others, such as a broken SSH connection, show nothing about it. */
const ofCluster: readonly ErrorCode[] = ["E_MEMBER_FAILED", "E_NO_EFFECT", "E_NOT_CONNECTED", "E_NO_QUORUM"];

const inWords = ({ member = "the cluster", expected, found }: Deviation): string =>
  `${member}: expected ${expected}, found ${found}`;

/** What the end of the run adds to the evidence of its drill. */
export function endOfRun({
  failure,
  deviations,
}: Pick<Report, "failure" | "deviations">): Pick<DrillEvidence, "troubles" | "doubts"> {
  const troubles = deviations.filter(({ unknown }) => unknown !== true).map(inWords);
  const doubts = deviations.filter(({ unknown }) => unknown === true).map(inWords);
  if (failure !== undefined) (ofCluster.includes(failure.code) ? troubles : doubts).push(failure.message);
  return { troubles, doubts };
}

/** How the run of a drill ends in its journal: as "done" only when the drill has held. */
export function endOfDrill(spec: Spec, { outcome, failure }: Ending, { run, verdict, findings }: DrillReport): Ending {
  if (verdict === "held" || failure !== undefined) return { outcome, failure };
  if (verdict === "inconclusive") return { outcome: outcome === "done" ? "degraded" : outcome, failure };
  const message = `the drill was violated: ${findings.map(({ kind }) => kind).join(", ")}`;
  const advice = adviceFor(
    spec,
    byHand`read the findings with ${quorate("drills", run)}, and run ${quorate("status")}`,
  );
  return { outcome: "failed", failure: failureOf(new QuorateError("E_DRILL_VIOLATED", message, advice)) };
}

interface Delay {
  readonly from: number;
  readonly to: number;
}

const tickMs = 50;
/** Half of the shortest attempt of a client. */
const shortestDelayMs = 250;
/** The time for which a client retries at least, and for which its lease lasts. */
const windowMs = 10_000;

/**
 * Notices when this process does not get to run, as on an overloaded machine. Its clients then miss their answers.
 * @returns a function that ends the measurement, and returns the delays
 */
function recordDelays(): () => readonly Delay[] {
  const delays: Delay[] = [];
  let last = milliseconds();
  const tick = (): void => {
    const from = last + tickMs;
    const to = milliseconds();
    if (to - from >= shortestDelayMs) delays.push({ from, to });
    last = to;
  };
  const timer = setInterval(tick, tickMs).unref();
  return () => {
    clearInterval(timer);
    tick();
    return delays;
  };
}

/** Whether the delays took half of the time that a request has. */
export function wasHeldUp(delays: readonly Delay[]): boolean {
  return delays.some(({ from: start }, index) => {
    const parts = delays.slice(index).map(({ from, to }) => Math.max(0, Math.min(to, start + windowMs) - from));
    return parts.reduce((sum, part) => sum + part, 0) >= windowMs / 2;
  });
}
