/** Carries out what the policy has decided: the plan, a last decision, the records, the run, and its end. */
import { byHand, quorate } from "../../../base/errors/advice.ts";
import { writeReplacements } from "../../../adapters/records/healing.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import type { Connection } from "../../../cluster-file/connection.ts";
import { endpointChange } from "../../../cluster-file/replacements.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import type { Report } from "../../../engine/apply/apply.ts";
import type { SetAside } from "../../../engine/copies/set-aside.ts";
import type { Decide, Prepared } from "../../../jobs/run/prepared.ts";
import type { Question } from "../../../jobs/run/consent.ts";
import type { Context } from "../../../jobs/connect/context.ts";
import type { JobEvent } from "../../../jobs/events.ts";
import { withSpare } from "../../../jobs/heal/spares.ts";
import { messageOf } from "../problems.ts";
import { provenBackup } from "../runs/backup-tasks.ts";
import { fixCommand } from "../runs/fix-task.ts";
import { repairContext } from "../runs/repair-context.ts";
import { alone, endOf, runTask } from "../runs/task.ts";
import { backupsTurn } from "../turns.ts";
import type { Watched } from "../watched.ts";
import { isByDropIn } from "../../../engine/conformance/deviation.ts";
import { faultOfSpare, objectionOfHost, objectionToPlan, objectionToRetiring } from "../../../jobs/heal/admit.ts";
import { leave, seeDoctor, titleOf, wait, type Act, type Hold } from "../../../jobs/heal/decision.ts";
import { unfinishedIn } from "../../../jobs/heal/for-unfinished.ts";
import { newReplacements, runAction } from "../../../jobs/heal/heal.ts";
import { checkOf, portFaultOf } from "./spares.ts";
import type { StoredAction } from "../../../jobs/heal/stored.ts";

/** Between two decisions while the rest of the grace period passes. */
const recheckMs = 500;

/** Why a job ends before its next run. Without a hold, the next decision says why. */
interface Drop {
  readonly hold?: Hold;
}

/** Never rejects. */
export async function carryOut(watched: Watched, decision: Act): Promise<void> {
  const { healer } = watched;
  const attempt = new Attempt(watched, decision);
  healer.phase = "planning";
  const error = await attempt.run().then(
    () => undefined,
    (thrown: unknown) => thrown,
  );
  const hasActed = attempt.end(error);
  healer.phase = "idle";
  await watched.save();
  if (!hasActed) return;
  watched.examiner.outdate();
  watched.clues.forget();
  watched.hosts.forget();
  healer.forgetSights();
  watched.wake("hosts", "records", "alerts");
}

class Attempt {
  #stored: StoredAction | undefined;
  /** The actions in memory before this one was agreed to. */
  #before: readonly StoredAction[] | undefined;
  /** What the plan is made from. */
  #connection: Connection | undefined;
  #setAside: readonly SetAside[] = [];
  #run: string | undefined;
  #report: Report | undefined;
  #drop: Drop | undefined;
  private readonly watched: Watched;
  private readonly decision: Act;

  constructor(watched: Watched, decision: Act) {
    this.watched = watched;
    this.decision = decision;
  }

  async run(): Promise<void> {
    const { watched, decision } = this;
    const command = `${fixCommand} (serve: healing: ${decision.reason.text})`;
    await alone(watched, command, {}, async (connection, { file, listen, signal }) => {
      this.#connection = connection;
      const onEvent = (event: JobEvent): void => {
        if (event.type === "loss-found") this.#setAside = event.setAside;
        if (event.type === "result") this.#report = event.result.report ?? this.#report;
        if (event.type !== "run") return;
        if (event.event.type === "run-started") this.#started(event.event.run);
        listen(event.event);
      };
      const decide: Decide = async (prepared) => {
        this.#drop ??= this.#objectionTo(prepared);
        if (prepared.kind === "plan") this.#drop ??= await this.#agreeTo(prepared.question);
        return this.#drop === undefined ? "go-on" : "leave";
      };
      const context = { ...repairContext(watched, connection, { command, text: file }), decide };
      this.#drop = await this.#tryPorts(context);
      if (this.#drop !== undefined) return;
      await runAction(context, decision.action, { signal, onEvent, planAgain: false, checkHealth: false });
    });
  }

  /** Before the dead member is removed for a spare that could not join. */
  async #tryPorts(context: Context): Promise<Drop | undefined> {
    const { watched, decision } = this;
    const { action } = decision;
    if (action.kind !== "replace" || decision.continues) return undefined;
    const spec = await context.readSpec();
    const spare = spec.heal?.spares.find(({ name }) => name === action.spare);
    if (spare === undefined) return undefined;
    await watched.healer.probing;
    const needs = { spec: withSpare(spec, spare), observing: true };
    const fault = await context.inWorld(needs, (_, world) => portFaultOf(spare, spec, world, watched).catch(messageOf));
    return fault === undefined ? undefined : this.#reject(spare, fault);
  }

  #reject(spare: MemberSpec, fault: string): Drop {
    this.watched.healer.memory.spares[spare.name] = checkOf(spare, fault);
    this.watched.log("warn", `the spare ${spare.name} is not usable: ${fault}`);
    return {};
  }

  #objectionTo({ plan, survey }: Prepared): Drop | undefined {
    const { action, continues } = this.decision;
    const spare = survey.spec.members.find(({ name }) => action.kind === "replace" && name === action.spare);
    const fault = spare === undefined || continues ? undefined : faultOfSpare(spare.name, plan);
    if (spare !== undefined && fault !== undefined) return this.#reject(spare, fault);
    // Healing's own run stops the unit too.
    const hasBegun = continues || this.#stored !== undefined;
    const objection =
      (hasBegun ? undefined : objectionOfHost(action, survey)) ??
      objectionToPlan(action, plan, survey) ??
      objectionToRetiring(this.#setAside, survey.spec);
    return objection && { hold: objection };
  }

  async #agreeTo({ needsName, text }: Question): Promise<Drop | undefined> {
    if (needsName) return { hold: leave("may-lose-data", `the repair would need consent: ${text}`, seeDoctor) };
    if (this.#stored !== undefined) return undefined;
    const { watched } = this;
    if (!(await this.#isWantedAfterGrace())) return {};
    watched.healer.phase = "acting";
    this.#remember();
    await watched.save();
    const { spec } = watched;
    const added = spec === undefined ? [] : newReplacements(this.decision.action, spec);
    if (spec !== undefined && added.length > 0) {
      await writeReplacements(spec.stateDir, [...(spec.replacements ?? []), ...added]);
      watched.reload();
    }
    return undefined;
  }

  /** Planning has taken time, so the policy must still want the same, by the same file. */
  async #isWantedAfterGrace(): Promise<boolean> {
    const { healer, signal } = this.watched;
    for (;;) {
      const now = healer.decide();
      const isSame = now?.kind === "act" && titleOf(now.action) === titleOf(this.decision.action);
      if (
        !isSame ||
        healer.policy.mode !== "on" ||
        signal.aborted ||
        this.watched.loaded?.connection !== this.#connection
      )
        return false;
      if (now.inMs <= 0) return true;
      await new Promise((resolve) => setTimeout(resolve, Math.min(now.inMs, recheckMs)));
    }
  }

  #remember(): void {
    const { action, continues } = this.decision;
    const { memory } = this.watched.healer;
    const { kind, member } = action;
    const earlier = continues ? unfinishedIn(memory) : undefined;
    this.#before = memory.actions;
    this.#stored = {
      kind,
      member,
      memberId: earlier?.memberId ?? this.watched.api.value?.members.find(({ name }) => name === member)?.memberId,
      spare: action.kind === "replace" ? action.spare : undefined,
      at: earlier?.at ?? Date.now(),
      attempts: (earlier?.attempts ?? 0) + 1,
    };
    memory.actions = [...memory.actions.filter((one) => one !== earlier), this.#stored];
  }

  #started(run: string): void {
    const { healer } = this.watched;
    this.#run = run;
    healer.ownRun(run);
    healer.incidents.enter({ kind: "acting", reason: this.decision.reason, run });
  }

  /** @returns whether the records or the cluster may have changed */
  end(error: unknown): boolean {
    const { healer, signal } = this.watched;
    const stored = this.#stored;
    if (stored === undefined || this.#run === undefined) {
      if (this.#before !== undefined) healer.memory.actions = [...this.#before];
      if (!signal.aborted) this.#endWithoutRun(error);
      return stored !== undefined;
    }
    // It goes on after the next start.
    if (this.#report?.outcome === "interrupted" || (signal.aborted && this.#report === undefined)) return true;
    const failure = this.#failure(error);
    stored.endedAt = Date.now();
    stored.ok = failure === undefined;
    const title = titleOf(this.decision.action);
    const reason = { id: stored.kind, text: failure === undefined ? this.#doneText() : `${title}: ${failure}` };
    healer.incidents.enter({ kind: stored.ok ? "done" : "failed", reason, run: this.#run });
    if (!stored.ok) healer.setBack(wait("changed", "the last run has just failed"));
    return true;
  }

  #doneText(): string {
    const { action } = this.decision;
    const spare = this.watched.spec?.members.find(({ name }) => action.kind === "replace" && name === action.spare);
    return spare === undefined ? titleOf(action) : `${titleOf(action)}; ${endpointChange([spare])}`;
  }

  #failure(error: unknown): string | undefined {
    const report = this.#report;
    if (report === undefined) return messageOf(error);
    const { action } = this.decision;
    // A host that returns during its replacement is cleaned up by an action of its own.
    const [left] = report.deviations.filter(
      (one) => !isByDropIn(one) && (action.kind !== "replace" || one.member !== action.member),
    );
    if (left === undefined && report.outcome === "degraded" && report.deviations.length > 0) return undefined;
    if (left !== undefined) return `${left.member ?? "the cluster"}: expected ${left.expected}, found ${left.found}`;
    if (report.outcome !== "done") return endOf(report).message;
    // A shrink has two runs. After any other, the job only looks for further trouble.
    if (action.kind !== "shrink") return undefined;
    return error === undefined ? this.#drop?.hold?.reason.text : messageOf(error);
  }

  #endWithoutRun(error: unknown): void {
    const { healer } = this.watched;
    const unfinished = this.decision.continues ? unfinishedIn(healer.memory) : undefined;
    if (error === undefined && this.#drop === undefined && unfinished !== undefined) {
      unfinished.endedAt = Date.now();
      unfinished.ok = true;
      healer.incidents.enter({ kind: "done", reason: { id: unfinished.kind, text: this.#doneText() } });
      return;
    }
    const hold = this.#drop === undefined ? holdAfter(error) : this.#drop.hold;
    if (hold !== undefined) healer.setBack(hold);
  }
}

function holdAfter(error: unknown): Hold {
  if (error === undefined) return wait("changed", "the plan has found nothing to do");
  if (!(error instanceof QuorateError))
    return leave("refused", `the repair did not start: ${messageOf(error)}`, seeDoctor);
  if (error.code === "E_LOCKED") return wait("locked", error.message);
  if (error.code === "E_CHANGED") return wait("changed", error.message);
  return leave("refused", `the repair did not start: ${messageOf(error)}`, error.next);
}

/** Never rejects. */
export async function backUpFirst(watched: Watched): Promise<void> {
  const proven = (): string | undefined => watched.backups.value?.state?.latestProven?.name;
  const before = proven();
  const ended = await runTask(watched, provenBackup, "quorate backup (serve: before healing)", {}).catch(
    (error: unknown) => ({ message: messageOf(error) }),
  );
  await backupsTurn(watched).catch(() => undefined);
  if (proven() === before && !watched.signal.aborted) {
    const text = `no backup has passed a test restore: ${ended.message}`;
    watched.healer.setBack(
      leave("no-backup", text, byHand`make ${quorate("backup")} work, or run ${quorate("doctor", "--fix")}`),
    );
  }
  watched.wake("healing");
}
