/** Healing's part in lose-data and lose-host. */
import type { Loss } from "../../adapters/records/drill-report.ts";
import { QuorateError, QuorateErrors } from "../../base/errors/errors.ts";
import { again, byHand } from "../../base/errors/advice.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { errorOf } from "../../data/backup/failure.ts";
import type { HostSite } from "../../world/upkeep-world.ts";
import { backup } from "../backup/backup.ts";
import type { Context } from "../connect/context.ts";
import type { JobEvent } from "../events.ts";
import type { HealAction, Hold } from "../heal/decision.ts";
import { closedPort, surveySpare, withSpare } from "../heal/spares.ts";
import type { HealingMemory } from "../heal/stored.ts";
import { rehearse } from "../rehearse/rehearse.ts";
import type { JobOptions } from "../run/job.ts";
import { awaitDecision } from "./await-decision.ts";
import { lent, withHosts } from "./lent-context.ts";
import type { Healed, Healing, HealingRun } from "./loss.ts";
import { repairLoss } from "./repair-loss.ts";

/** These show another failure, and nothing about the repair. */
const ofOtherFailures: readonly string[] = ["no-quorum", "several", "alarm"];

export class DrillHealing implements Healing {
  readonly #context: Context;
  readonly #site: HostSite;
  readonly #isHostLost: boolean;
  readonly #signal: AbortSignal | undefined;
  readonly #spares: HealingMemory["spares"] = {};

  /** @param site that of the drill, which has the lock when a method is called */
  constructor(context: Context, site: HostSite, isHostLost: boolean, signal: AbortSignal | undefined) {
    const hosts = site.spec.members.map(({ name }) => [name, lent(site.world.host(name))] as const);
    this.#context = withHosts({ ...context, decide: undefined, isWithinDrill: true }, new Map(hosts));
    this.#site = site;
    this.#isHostLost = isHostLost;
    this.#signal = signal;
  }

  async prepare(member: string, note: (text: string) => void): Promise<void> {
    const options = { signal: this.#signal };
    note("taking a backup, with a test restore");
    note(`the backup ${await takeTestedBackup(this.#context, options)} restores; rehearsing the repair`);
    if (!this.#isHostLost) return rehearseRebuild(this.#context, member, options);
    const spares = this.#site.spec.heal?.spares ?? [];
    for (const spare of spares) await this.#trySpare(spare, member, false);
    if (spares.some(({ name }) => this.#spares[name]?.why === undefined)) return undefined;
    throw new QuorateError("E_DRILL", `no spare has passed the rehearsal: ${this.#faultsOfSpares()}`, {
      remedies: [byHand`resolve that`, again],
    });
  }

  async heal(loss: Loss, run: HealingRun): Promise<Healed> {
    const { member } = loss;
    const { signal } = run;
    run.note(`waiting for healing's decision about ${member}`);
    for (;;) {
      const asking = { member, isHostLost: this.#isHostLost, spares: this.#spares, signal };
      const decision = await awaitDecision(this.#context, this.#site, asking);
      if (signal.aborted) return { outcome: "open", text: "the drill ended before the repair", isRemoved: false };
      if (decision.kind !== "act") return this.#without(decision);
      const { action } = decision;
      const spare = this.#site.spec.heal?.spares.find(({ name }) => action.kind === "replace" && name === action.spare);
      // As in healing, the ports are tried once more before a member is removed.
      if (spare !== undefined && !(await this.#trySpare(spare, member, true))) continue;
      const decided = { ...loss, spare: spare?.name };
      await run.onDecided(decided);
      return this.#repair(decided, action, run);
    }
  }

  #repair(loss: Loss, action: HealAction, run: HealingRun): Promise<Healed> {
    // Once the member is removed, only the operator may cut its repair short.
    const stop = new AbortController();
    const abort = (): void => stop.abort();
    run.signal.addEventListener("abort", abort);
    if (run.signal.aborted) abort();
    return repairLoss(this.#context, this.#site, {
      loss,
      action,
      signal: AbortSignal.any([stop.signal, ...(this.#signal ? [this.#signal] : [])]),
      confirm: () => true,
      onEvent(event: JobEvent) {
        if (event.type === "run" && event.event.type === "stage-started") run.note(`healing: ${event.event.title}`);
        if (event.type === "run" && event.event.type === "waiting") run.note(event.event.message);
      },
      onRemoved() {
        run.signal.removeEventListener("abort", abort);
        run.onRemoved();
      },
      onRepaired: () => run.onRepaired(),
    });
  }

  #without(hold: Hold): Healed {
    const { id, text } = hold.reason;
    const outcome = ofOtherFailures.includes(id) ? "open" : "failed";
    const why = id === "no-spare" && this.#faultsOfSpares() !== "" ? this.#faultsOfSpares() : text;
    return { outcome, text: `healing would not act: ${why}`, isRemoved: false };
  }

  /** @returns whether it is usable */
  async #trySpare(spare: MemberSpec, lost: string, isPortsOnly: boolean): Promise<boolean> {
    const { spec, world } = this.#site;
    const serving = spec.members.filter(({ name }) => name !== lost);
    const why = await trySpare(this.#context, spec, spare, { serving, isPortsOnly });
    this.#spares[spare.name] = { at: world.clock.now(), digest: "", why };
    return why === undefined;
  }

  #faultsOfSpares(): string {
    const faults = Object.entries(this.#spares).filter(([, { why }]) => why !== undefined);
    return faults.map(([name, { why }]) => `the spare ${name} is not usable: ${why}`).join("; ");
  }
}

/**
 * It runs before the fault, so there is none if it throws.
 * @returns the backup's name
 */
async function takeTestedBackup(context: Context, options: JobOptions): Promise<string> {
  const { verified, problems } = await backup(context, { ...options, verify: true }).catch((error: unknown) => {
    throw error instanceof QuorateErrors ? error.problems[0] : error;
  });
  if (verified !== undefined && verified.proven.length > 0) return verified.name;
  const [problem] = problems;
  throw problem ? errorOf(problem) : new QuorateError("E_DRILL", "no backup has passed a test restore");
}

async function rehearseRebuild(context: Context, member: string, options: JobOptions): Promise<void> {
  const [obstacle] = (await rehearse(context, { ...options, repair: "rebuild", member })).obstacles;
  if (obstacle === undefined) return;
  throw new QuorateError("E_DRILL", `the rehearsal of the repair has failed: ${obstacle.message}`, {
    found: obstacle.found,
    next: obstacle.next,
  });
}

/** @returns why the spare could not join; undefined when it could */
const trySpare = (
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
