/** The course of one drill under its lock: the clients, the stages of its plan, and after a loss the repair. */
import type { Loss } from "../../adapters/records/drill-report.ts";
import { invariant, QuorateError } from "../../base/errors/errors.ts";
import { electionMsIn, isCut, isLoss, roleFor, type Drill, type Fault } from "../../cluster-file/drill.ts";
import type { StagesResult } from "../../engine/apply/run-stages.ts";
import type { RunEvent } from "../../engine/apply/events.ts";
import { failureOf } from "../../engine/apply/step-events.ts";
import { reachableHost, servingUrl, type Observation } from "../../engine/observe/observation.ts";
import { observe } from "../../engine/observe/observe.ts";
import { isFit } from "../../engine/plan/rules/reliable-members.ts";
import type { ApplyPlanOptions } from "../run/apply-plan.ts";
import { dependentsLeftDown } from "./effects.ts";
import type { History } from "./history.ts";
import { removeDrillKeys, startLoad } from "./load.ts";
import { drillPrefix } from "./report.ts";
import { DrillLookout, type Voter } from "./lookout.ts";
import { WayBack, type Healed, type Healing } from "./loss.ts";
import { wasCutOff, wasFrozen, type Sighting, type Span } from "./sightings.ts";
import { underLoad } from "./under-load.ts";
import { untilHealthy } from "./until-healthy.ts";
import type { Verdict } from "./verdict.ts";

/** What a drill has seen. Times are on the clock of the history. */
export interface Seen {
  history?: History | undefined;
  clients?: Verdict | undefined;
  heldUp?: boolean | undefined;
  inflicted: boolean;
  /** When the fault began, and until when it is known to have lasted. */
  span?: DrillLookout["fault"];
  repair?: Span | undefined;
  /** When all voters were seen to serve again. */
  strongAt?: number | undefined;
  healed?: Healed | undefined;
  /** Until the member is back or replaced. */
  openLoss?: Loss | undefined;
  readonly troubles: string[];
  readonly doubts: string[];
}

export interface Running {
  readonly run: string;
  stages(): Promise<StagesResult>;
  note(text: string): void;
  /** Stores what a later run needs if this one is killed. */
  record(): Promise<void>;
}

/** Without a leader for so many election timeouts, a member is in trouble of its own. */
const leaderlessTimeouts = 3;

export class Course {
  readonly member: string;
  readonly voters: readonly Voter[];
  readonly lookout: DrillLookout;
  readonly seen: Seen = { inflicted: false, troubles: [], doubts: [] };
  readonly #options: ApplyPlanOptions;
  readonly #drill: Drill;
  readonly #loss: { readonly loss: Loss; readonly way: WayBack; readonly healing: Healing } | undefined;
  #now = (): number => 0;
  #lastStageAt = 0;

  constructor(options: ApplyPlanOptions, drill: Drill, healing: Healing | undefined) {
    const { spec, world, survey, plan, signal } = options;
    const member = plan.after.found?.drilled ?? "";
    this.#options = options;
    this.#drill = drill;
    this.member = member;
    this.voters = spec.members
      .filter(({ name }) => isFit(plan.before, name))
      .map((one) => {
        const endpoint = survey.observation.etcd[one.name];
        const id = endpoint?.state === "serving" ? endpoint.status.memberId : "";
        return { name: one.name, id, url: servingUrl(survey.observation, one) };
      });
    // When the leader has the fault, the time to the next one is what the drill judges.
    const timeouts = roleFor(drill.fault) === "leader" ? Infinity : leaderlessTimeouts;
    const leaderlessMs = timeouts * electionMsIn(survey.spec.etcd.settings);
    const { cluster, clock } = world;
    this.lookout = new DrillLookout({ voters: this.voters, member, leaderlessMs, cluster, clock, signal });
    const step = plan.stages.flatMap(({ steps }) => steps).find((one) => one.kind === "schedule-return");
    if (step === undefined) return;
    if (healing === undefined)
      throw new QuorateError("E_USAGE", `${drill.fault} needs the repairs of self-healing`, {
        next: "call the method `drill` of the cluster that `open()` returns",
      });
    const loss = { member, memberId: this.victim.id, moves: step.moves };
    this.#loss = { loss, way: new WayBack(world.host(member), step, clock), healing };
  }

  get victim(): Voter {
    const voter = this.voters.find(({ name }) => name === this.member);
    invariant(voter !== undefined, "the member of a drill is a voter");
    return voter;
  }

  /** To be called with every event of the run. */
  hear(event: RunEvent): void {
    if (event.type === "stage-started") this.#lastStageAt = this.#now();
    if (event.type === "stage-done" && event.stage === 0) this.#loss?.way.keepPostponing();
  }

  async run(running: Running): Promise<StagesResult> {
    const { spec, world, survey } = this.#options;
    const { seen, lookout, member } = this;
    await running.record();
    try {
      await this.#loss?.healing.prepare(member, running.note);
    } catch (error) {
      if (!(error instanceof QuorateError)) throw error;
      return { outcome: "failed", failure: failureOf(error), stagesDone: 0 };
    }
    const urls = this.voters.map(({ url }) => url);
    const witnessed = this.#drill.fault === "freeze-leader" ? this.victim.url : undefined;
    const before = await observe(spec, world, []);
    const { history, clients, heldUp, ...result } = await underLoad({
      start: () => startLoad(survey.spec, world.cluster, urls, running.run, witnessed),
      around: (load, work) => lookout.during((this.#now = load.now), work),
      stages: () => (this.#loss === undefined ? this.#inflict(running) : this.#lose(running)),
      clock: world.clock,
    });
    if (!(await removeDrillKeys(world.cluster, urls))) seen.doubts.push(`keys may be left below ${drillPrefix}`);
    const meanwhile = { sightings: lookout.sightings, fault: seen.span };
    const inflicted = wasInflicted(this.#drill.fault, member, before, await observe(spec, world, []), meanwhile);
    Object.assign(seen, { history, clients, heldUp, inflicted });
    // The plan of lose-host says that the units of the lost host stay down.
    if (result.outcome !== "done" || this.#drill.fault === "lose-host") return result;
    for (const unit of await dependentsLeftDown(this.#options, member, before))
      seen.doubts.push(`${unit} ran before the fault, and is not seen to run again; check it on the host of ${member}`);
    return result;
  }

  async #inflict(running: Running): Promise<StagesResult> {
    const result = await running.stages();
    const from = this.#lastStageAt;
    this.seen.span = this.lookout.fault ?? (result.stagesDone > 0 ? { from, to: from, isWhole: true } : undefined);
    if (result.outcome !== "done") return result;
    this.seen.strongAt = this.#now();
    if (this.seen.span?.isWhole !== false || this.#options.signal?.aborted !== true) return result;
    this.seen.doubts.push("the drill was interrupted, which has ended its fault early");
    return { ...result, outcome: "interrupted" };
  }

  async #lose(running: Running): Promise<StagesResult> {
    invariant(this.#loss !== undefined, "the drill is a loss");
    const { loss, way } = this.#loss;
    const { seen } = this;
    seen.openLoss = loss;
    await running.record();
    try {
      const result = await running.stages();
      if (result.outcome === "done") await this.#heal(running);
      return result;
    } finally {
      if (seen.healed?.isRemoved === true) await way.cancel();
      else await this.#putBack(running);
      if (seen.healed?.outcome === "repaired") seen.openLoss = undefined;
    }
  }

  async #heal(running: Running): Promise<void> {
    invariant(this.#loss !== undefined, "the drill is a loss");
    const { loss, way, healing } = this.#loss;
    const { seen } = this;
    const from = this.#lastStageAt;
    let decidedAt: number | undefined;
    seen.healed = await healing.heal(loss, {
      signal: AbortSignal.any([this.lookout.signal, way.taken]),
      note: running.note,
      onDecided: async (decided) => {
        decidedAt = this.#now();
        seen.openLoss = decided;
        await running.record();
      },
      onRemoved: () => void way.cancel(),
      onRepaired: () => void (seen.strongAt = this.#now()),
    });
    const to = seen.strongAt ?? this.#now();
    seen.span = { from, to, isWhole: true };
    if (decidedAt !== undefined) seen.repair = { from: decidedAt, to };
  }

  async #putBack({ note }: Running): Promise<void> {
    const { seen, member } = this;
    note(`putting ${member} back`);
    const failure = await this.#loss?.way.take();
    if (failure !== undefined) seen.doubts.push(failure);
    if (await untilHealthy(this.#options, this.lookout.signal)) seen.openLoss = undefined;
    else if (!this.lookout.signal.aborted) seen.troubles.push(`${member} was put back, and does not serve`);
  }
}

interface Meanwhile {
  readonly sightings: readonly Sighting[];
  /** undefined: it has not begun. */
  readonly fault: Span | undefined;
}

/** Whether a fault took place. A command that succeeded does not show it. */
function wasInflicted(
  fault: Fault,
  member: string,
  before: Observation,
  after: Observation,
  { sightings, fault: span }: Meanwhile = { sightings: [], fault: undefined },
): boolean {
  if (fault === "transfer-leadership") {
    const [then, now] = [before.etcd[member], after.etcd[member]];
    return then?.state === "serving" && now?.state === "serving" && now.status.raftTerm > then.status.raftTerm;
  }
  // The steps of a loss have observed it.
  if (isLoss(fault)) return span !== undefined;
  if (isCut(fault)) return span !== undefined && wasCutOff(sightings, member, span);
  if (fault === "freeze-leader") return span !== undefined && wasFrozen(sightings, member, span);
  const [then, now] = [before, after].map((observation) => reachableHost(observation, member)?.service);
  // In a container, every process has the same ID.
  return then?.pid !== undefined && now !== undefined && (now.pid !== then.pid || now.invocation !== then.invocation);
}
