/** Gives the policy what the monitor observes, and does what it decides. Each cluster has one. */
import { pauseOf } from "../../../adapters/records/healing.ts";
import { noHealing, type HealSpec } from "../../../cluster-file/heal.ts";
import { milliseconds } from "../../../base/time/monotonic.ts";
import { deadlineOf } from "../../../engine/observe/health.ts";
import type { ApiState } from "../../../jobs/watch/api.ts";
import type { HealingPause, HealingState, RunRow } from "../state.ts";
import type { Watched } from "../watched.ts";
import { backUpFirst, carryOut } from "./carry-out.ts";
import { seeDoctor, withinGrace, type Decision, type Hold } from "../../../jobs/heal/decision.ts";
import type { Case } from "../../../jobs/heal/case.ts";
import { unfinishedIn } from "../../../jobs/heal/for-unfinished.ts";
import { IncidentLog } from "./incident-log.ts";
import { signsIn } from "./incident-story.ts";
import { troubleIn } from "./incidents.ts";
import { decide } from "../../../jobs/heal/policy.ts";
import { reconcile } from "./reconcile.ts";
import { isServingVoter, sightOf, withSight, type History, type Seen } from "../../../jobs/heal/sight.ts";
import { spareStates } from "./spares.ts";
import {
  dayMs,
  noHealingMemory,
  repairsToday,
  type HealingMemory,
  type StoredIncident,
} from "../../../jobs/heal/stored.ts";
import { heardLinks } from "../../../engine/observe/unheard-peers.ts";

interface Setback {
  readonly hold: Hold;
  readonly until: number;
  readonly doublings: number;
  readonly incident: StoredIncident | undefined;
}

const modeLines: Readonly<Record<HealSpec["mode"], string>> = {
  on: "self-healing is on",
  observe: "self-healing only observes: it reports what it would do",
  off: "self-healing is off",
};

export class Healer {
  readonly incidents: IncidentLog;
  /** planning: an action is prepared, and may still be dropped. acting: its run may have begun. */
  phase: "idle" | "planning" | "acting" = "idle";
  /** The check of a spare listens at its peer port meanwhile, which a plan would find taken. */
  probing: Promise<unknown> = Promise.resolve();
  #history: History = [];
  /** The time of the last sight, by the system's clock. */
  #seenAt = 0;
  /** When healing was last paused, or a run last held the lock; by the monotonic clock, as is `until`. */
  #heldAt = -Infinity;
  /** The same without the pause. */
  #ranAt = -Infinity;
  #setback: Setback | undefined;
  #paused: HealingPause | undefined;
  #loggedMode: HealSpec["mode"] = "off";
  readonly #ownRuns = new Set<string>();
  private readonly watched: Watched;

  constructor(watched: Watched) {
    this.watched = watched;
    this.incidents = new IncidentLog(watched);
  }

  get policy(): HealSpec {
    return this.watched.loaded?.connection.heal ?? noHealing;
  }

  get memory(): HealingMemory {
    return (this.watched.memory.healing ??= noHealingMemory());
  }

  get state(): HealingState {
    const { mode, graceMs, mostPerDay } = this.policy;
    const { memory } = this;
    return {
      mode,
      graceMs,
      paused: this.#paused,
      spares: spareStates(this.watched.spec, memory.spares),
      actionsToday: repairsToday(memory, Date.now()),
      mostPerDay,
      decisions: memory.decisions.map((counter) => ({ ...counter })),
    };
  }

  /** Adds an observation to the history. @param begun when it began, by the monotonic clock */
  async see(api: ApiState, begun: number): Promise<void> {
    const { watched, policy } = this;
    const links = policy.mode === "off" || api.health === "healthy" ? [] : await this.#links(api);
    this.checkHolds();
    const hosts = watched.clues.fresh?.hosts ?? {};
    const sight = sightOf({ api, links, hosts, spec: watched.spec, isHeld: this.#heldAt >= begun });
    this.#history = withSight(this.#unbroken(), sight, milliseconds());
    this.#seenAt = Date.now();
    const afterMs = Math.min(watched.shared.paces.alertAfter, policy.mode === "off" ? Infinity : policy.graceMs / 2);
    // Behind endpoints, a cluster with a learner that serves counts as healthy, and is not whole yet.
    const isJoining = unfinishedIn(this.memory) !== undefined && sight.members.some(({ seat }) => seat === "learner");
    const isActing = this.phase === "acting" || (isJoining && this.incidents.open !== undefined);
    const signs = isActing || this.#ranAt >= begun ? undefined : signsIn(api, sight);
    this.incidents.follow(troubleIn(api, sight, this.#returned()), afterMs, isActing, signs);
    watched.wake("healing");
  }

  #links({ members }: ApiState): Promise<Seen["links"]> {
    return this.watched.asking(({ connection, world }) =>
      heardLinks(
        world,
        members.filter(isServingVoter).map(({ url }) => url),
        deadlineOf(connection),
      ),
    );
  }

  /** Nothing is known about a time without observations. A machine that sleeps shows that only by its system clock. */
  #unbroken(): History {
    const gaps = [milliseconds() - (this.#history.at(-1)?.to ?? 0), Math.abs(Date.now() - this.#seenAt)];
    return Math.max(...gaps) > this.watched.api.staleAfterMs ? [] : this.#history;
  }

  /** Reads the pause again, and notes whether anything holds healing back now. */
  checkHolds(): void {
    const connection = this.watched.loaded?.connection;
    this.#paused = connection && pauseOf(connection, Date.now());
    const hasRun = this.phase === "acting" || this.#lockedBy() !== undefined;
    if (hasRun) this.#ranAt = milliseconds();
    if (hasRun || this.#paused !== undefined) this.#heldAt = milliseconds();
  }

  /** A run of another machine shows first by its lock. */
  #lockedBy(): string | undefined {
    const { runs, clues } = this.watched;
    const locks = Object.values(clues.fresh?.hosts ?? {}).flatMap((host) =>
      host.reach === "reachable" ? (host.lock ?? []) : [],
    );
    return [...runs.locking, ...locks].find(({ run }) => !this.#ownRuns.has(run))?.command;
  }

  /** A former member that the operator has taken out of the file is the business of `quorate up`. */
  #returned(): string[] {
    const { hosts, spec } = this.watched;
    const replaced = [...this.memory.actions.filter(({ kind }) => kind === "replace"), ...(spec?.replacements ?? [])];
    return (hosts.fresh?.returned ?? []).filter((name) => replaced.some(({ member }) => member === name));
  }

  decide(): Decision | undefined {
    this.checkHolds();
    return decide(this.#case());
  }

  #case(): Case {
    const { watched, policy, memory } = this;
    const now = Date.now();
    const elapsed = milliseconds();
    const history = this.#unbroken();
    const last = history.at(-1);
    const setback = this.#setback;
    const isOutdated = last !== undefined && this.#heldAt >= last.to;
    return {
      policy,
      memory,
      history: isOutdated ? [...history.slice(0, -1), { ...last, sight: { ...last.sight, isHeld: true } }] : history,
      elapsed,
      now,
      troubleSince: this.incidents.open?.began ?? now,
      examined: watched.examiner.examined,
      zones: Object.fromEntries(watched.spec?.members.map(({ name, zone }) => [name, zone]) ?? []),
      returned: this.#returned(),
      provenBackupAt: watched.backups.value?.state?.latestProven?.at,
      duty: watched.duty?.role ?? "undecided",
      paused: this.#paused,
      running: this.#lockedBy() ?? (this.phase === "idle" ? watched.busy?.command : undefined),
      fileProblem: watched.fileProblems[0]?.message,
      setback: setback?.incident === this.incidents.open && elapsed < (setback?.until ?? 0) ? setback?.hold : undefined,
    };
  }

  async turn(): Promise<void> {
    const { watched, incidents } = this;
    this.checkHolds();
    if (this.policy.mode !== this.#loggedMode) watched.log("info", modeLines[this.policy.mode]);
    this.#loggedMode = this.policy.mode;
    if (this.#seenAt === 0) return;
    if (this.policy.mode === "off") return incidents.leave(seeDoctor);
    if (await reconcile(watched, this.#case())) return this.forgetSights();
    const decision = this.decide();
    if (watched.signal.aborted) return;
    if (decision === undefined) return incidents.leave(undefined);
    if (decision.kind === "wait") return this.#wait(decision);
    const { reason } = decision;
    incidents.beginNow();
    if (decision.kind === "leave")
      return incidents.decided({ kind: "not-acting", reason }, decision.remedy ?? decision.next);
    if (decision.inMs > 0)
      await incidents.decided(
        { kind: "waiting", reason: withinGrace([decision.action.member], this.policy).reason },
        undefined,
      );
    if (this.policy.mode === "on") return carryOut(watched, decision);
    if (decision.inMs <= 0) await incidents.decided({ kind: "would-act", reason }, seeDoctor);
  }

  async #wait({ reason, needs }: Extract<Hold, { kind: "wait" }>): Promise<void> {
    const { watched, incidents } = this;
    if (needs === "examination" && !watched.examiner.examination.isRunning) {
      watched.examiner.request();
      watched.wake("examinations");
    }
    if (needs === "backup") incidents.beginNow();
    // It takes seconds, and the next decision has its result.
    if (reason.id !== "examining") await incidents.decided({ kind: "waiting", reason }, undefined);
    if (needs === "backup") await backUpFirst(watched);
  }

  /** An attempt has come to nothing. The next one follows soon after a hindrance, and later after a refusal. */
  setBack(hold: Hold): void {
    const { paces } = this.watched.shared;
    const forMs = hold.kind === "wait" ? paces.clues : Math.max(paces.examinations, this.policy.graceMs);
    // Each attempt may store a backup that cannot be proven.
    const last = this.#setback;
    const isAgain = hold.reason.id === "no-backup" && last?.hold.reason.id === "no-backup";
    const doublings = isAgain && last.incident === this.incidents.open ? last.doublings + 1 : 0;
    const until = milliseconds() + Math.min(forMs * 2 ** doublings, dayMs);
    this.#setback = { hold, until, doublings, incident: this.incidents.open };
  }

  /** What was seen before the members or the records changed is no ground for a decision. */
  forgetSights(): void {
    this.#heldAt = milliseconds();
    this.watched.reload();
    this.watched.wake("api");
  }

  ownRun(run: string): void {
    this.#ownRuns.add(run);
    for (const old of [...this.#ownRuns].slice(0, -20)) this.#ownRuns.delete(old);
  }

  /** For each change of a run with a plan, whoever has started it. */
  noteRun(row: RunRow): void {
    if (this.#ownRuns.has(row.run) || this.incidents.open?.entries.some(isOfHealing(row.run)) === true) return;
    // A short run may never be seen while it holds the lock.
    this.#heldAt = milliseconds();
    this.#ranAt = this.#heldAt;
    this.incidents.noteRun(row);
    const unfinished = unfinishedIn(this.memory);
    if (unfinished !== undefined && row.at > unfinished.at) unfinished.isOvertaken = true;
  }
}

const isOfHealing =
  (name: string) =>
  ({ run, reason }: { readonly run?: string | undefined; readonly reason: { readonly id: string } }): boolean =>
    run === name && reason.id !== "run";
