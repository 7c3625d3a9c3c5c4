/** Keeps the members that a repair has stopped from being started by a client's unit, a timer or a reboot. */
import { supervisorOf } from "../../adapters/host/places/supervisors.ts";
import type { HostAction } from "../../adapters/host/host.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { everyone, memberNamed } from "../../cluster-file/spec.ts";
import { hasHosts } from "../../world/upkeep-world.ts";
import { goals } from "../plan/goals/goals.ts";
import { holdsBefore, holdsMembers, staysHeld } from "../plan/holds.ts";
import type { Plan } from "../plan/plan.ts";
import type { HostStageContext, StageContext } from "./stage-context.ts";

/** @returns undefined for a run that neither holds a member nor has to remove what an earlier one has left */
export function holdsOf(plan: Plan, context: StageContext): Holds | undefined {
  const isNeeded = holdsMembers(plan) || goals[plan.goal].clearsHosts === true;
  return isNeeded && hasHosts(context) ? new Holds(context) : undefined;
}

export class Holds {
  /** Those that this run has held, or an earlier one. A start releases a member, and a second release does nothing. */
  readonly #names: Set<string>;
  /** Those that were held when this run began. */
  readonly #earlier: ReadonlySet<string>;
  private readonly context: HostStageContext;

  constructor(context: HostStageContext) {
    this.context = context;
    const isHeld = (name: string): boolean => {
      const host = context.watcher.host(name);
      return host?.reach === "reachable" && host.service.hold !== undefined;
    };
    const names = everyone(context.spec).map(({ name }) => name);
    this.#names = new Set(names.filter(isHeld));
    this.#earlier = new Set(this.#names);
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

  afterDone(plan: Plan): Promise<void> {
    return this.#release((name) => staysHeld(plan, name));
  }

  /** A stopped member stays held for the next run, unless the plan is undone. An earlier round's hold outlasts that. */
  afterFailure(plan: Plan, isUndone: boolean): Promise<void> {
    return this.#release((name) => !isUndone || (plan.goal === "recovered" && this.#earlier.has(name)));
  }

  /** @param stays whether a member keeps its hold. One that runs never does */
  async #release(stays: (name: string) => boolean): Promise<void> {
    const releasing = [...this.#names].map(async (name) => {
      if (stays(name) && !(await this.#runs(name))) return;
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
