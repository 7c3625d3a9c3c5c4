/** Keeps the members that a repair has stopped from being started by a client's unit, a timer or a reboot. */
import { supervisorOf } from "../../adapters/host/places/supervisors.js";
import type { HostAction } from "../../adapters/host/host.js";
import { QuorateError } from "../../base/errors/errors.js";
import { everyone, memberNamed } from "../../cluster-file/spec.js";
import { hasHosts } from "../../world/upkeep-world.js";
import { goals } from "../plan/goals/goals.js";
import { heldForGood, holdsBefore, holdsMembers } from "../plan/holds.js";
import type { Plan } from "../plan/plan.js";
import type { HostStageContext, StageContext } from "./stage-context.js";

/** @returns undefined for a run that neither holds a member nor has to remove what an earlier one has left */
export function holdsOf(plan: Plan, context: StageContext): Holds | undefined {
  const isNeeded = holdsMembers(plan) || goals[plan.goal].clearsHosts === true;
  return isNeeded && hasHosts(context) ? new Holds(context) : undefined;
}

export class Holds {
  /** Those that this run has held, or an earlier one. A start releases a member, and a second release does nothing. */
  readonly #names: Set<string>;

  constructor(private readonly context: HostStageContext) {
    const isHeld = (name: string): boolean => {
      const host = context.watcher.host(name);
      return host?.reach === "reachable" && host.service.hold !== undefined;
    };
    const names = everyone(context.spec).map(({ name }) => name);
    this.#names = new Set(names.filter(isHeld));
  }

  /** @param index of the stage that is about to begin */
  async before(plan: Plan, index: number): Promise<void> {
    if (supervisorOf(this.context.spec).controls.hold === undefined) return;
    const holding = holdsBefore(plan, index).map(({ member, isStopped }) => {
      this.#names.add(member);
      const action = { do: "hold", unit: this.#unitOf(member), isStopped } as const;
      return this.#act(member, action, "something else may start it during the repair");
    });
    await Promise.all(holding);
  }

  /** A member that the repair has taken out of service stays held until quorate starts it. */
  async afterDone(plan: Plan): Promise<void> {
    for (const name of holdsMembers(plan) ? heldForGood(plan) : []) this.#names.delete(name);
    await this.after(true);
  }

  /** @param isOver the plan is done or undone. Otherwise a stopped member stays held for the next run. */
  async after(isOver: boolean): Promise<void> {
    const releasing = [...this.#names].map(async (name) => {
      if (!isOver && !(await this.#runs(name))) return;
      await this.#act(name, { do: "release", unit: this.#unitOf(name) }, "a drop-in may still keep it from starting");
    });
    await Promise.all(releasing);
  }

  async #runs(name: string): Promise<boolean> {
    await this.context.watcher.look(name, "host");
    return this.context.watcher.facts().members[name]?.process === "up";
  }

  #unitOf(name: string): string {
    return memberNamed(this.context.spec, name).unit;
  }

  /** A repair by hand has no hold at all, so a failure here must not end the repair. */
  async #act(member: string, action: HostAction, consequence: string): Promise<void> {
    try {
      await this.context.world.host(member).act([action]);
    } catch (error) {
      if (!(error instanceof QuorateError)) throw error;
      this.context.emit({ type: "step-warning", step: "", member, message: `${consequence}: ${error.message}` });
    }
  }
}
