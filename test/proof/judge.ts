/** Checks a plan against the rules of docs/development/proof.md, before, during and after each step. */
import type { Facts } from "../../src/engine/observe/facts.ts";
import type { Plan, Stage } from "../../src/engine/plan/plan.ts";
import type { PlanRequest } from "../../src/engine/plan/request.ts";
import { isClientStep, type Step } from "../../src/engine/steps/kinds.ts";
import { minorOf, perform, quorate, possibleStatesOf, type Members } from "./etcd-model.ts";
import { judgeLeaders } from "./leaders.ts";
import { judgeEnd } from "./outcome.ts";
import { isUpkeep, judgeOrder } from "./promises.ts";
import { sumOf, type Sum } from "./sum.ts";
import { walk } from "./walk.ts";
import { ClientModel } from "./client-model.ts";

export interface Verdict {
  readonly violations: readonly string[];
  /** Moments at which no voter could be spared, counted by the reason why this was unavoidable. */
  readonly noSpare: Readonly<Record<string, number>>;
  readonly moments: number;
}

export function judge(request: PlanRequest, plan: Plan): Verdict {
  const violations = new Set<string>();
  const noSpare: Record<string, number> = {};
  let moments = 0;
  const stages = walk(plan);
  for (const { path } of stages)
    for (const { step, refusal } of path)
      if (refusal !== undefined && !temporary.has(`${step.kind} ${refusal}`))
        violations.add(`${step.kind}: its guard refuses it with ${refusal}`);
  for (const state of possibleStatesOf(plan.before, request.spec)) {
    const watch = new Watch(request, state, violations, noSpare);
    const clients = plan.before.clients && new ClientModel(request, plan.before);
    let members = state;
    for (const { stage, path } of stages) {
      const served = clients?.served(members) ?? [];
      for (const what of severalDisturbed(stage, members)) violations.add(what);
      watch.look(allDown(stage, members), stage.steps[0], true);
      for (const { step, now } of path) {
        for (const what of clients?.follow(step, members) ?? []) violations.add(`${step.kind}: ${what}`);
        if (isClientStep(step)) continue;
        for (const what of wrongOrder(request, step, now, members)) violations.add(what);
        const done = perform(step, members, request.spec);
        for (const objection of done.objections) violations.add(`${step.kind}: ${objection}`);
        for (const { members: then, midStep } of done.moments) watch.look(then, step, midStep);
        members = done.moments.at(-1)?.members ?? members;
      }
      const isStranded = served.some((name) => clients?.served(members).includes(name) === false);
      if (isStranded && !request.downtime) violations.add("a client loses its last member");
    }
    moments += watch.moments;
  }
  const path = stages.flatMap((stage) => stage.path);
  const early = isUpkeep(request.goal) ? judgeOrder(request, request.goal, path) : [];
  for (const what of [...judgeLeaders(path), ...early, ...judgeEnd(request, plan)]) violations.add(what);
  return { violations: [...violations], noSpare, moments };
}

/** Refusals that end without another step, or because of the earlier steps. */
const temporary = new Set(["promote-member E_NOT_CAUGHT_UP", "mark-member E_NOT_SERVING", "disarm-alarm E_FULL"]);

const disturbing = new Set<Step["kind"]>([
  "restart-member",
  "restart-client",
  "update-member",
  "remove-member",
  "add-member",
  "promote-member",
  "move-leader",
  "stop-member",
  "stop-spare-member",
  "kill-member",
  "defragment-member",
]);

/** Steps of different members run in parallel, so a stage may disturb only one member. */
function severalDisturbed({ steps }: Stage, members: Members): string[] {
  const disturbed = new Set(steps.filter(({ kind }) => disturbing.has(kind)).map(({ member }) => member));
  return disturbed.size > 1 && quorate(members) ? ["a stage disturbs several members at once"] : [];
}

const pausing = new Set<Step["kind"]>([
  "restart-member",
  "kill-member",
  "stop-member",
  "stop-spare-member",
  "defragment-member",
]);

/** The members, with all down that the stage may stop at the same time. */
function allDown({ steps }: Stage, members: Members): Members {
  const ended = steps.filter(({ kind }) => pausing.has(kind));
  if (ended.length === 0) return members;
  const down = new Map(members);
  for (const { member } of ended) {
    const model = down.get(member);
    if (model !== undefined) down.set(member, { ...model, up: false });
  }
  return down;
}

function wrongOrder(request: PlanRequest, step: Step, now: Facts, members: Members): string[] {
  const found: string[] = [];
  // A member that is rebuilt is removed and added again.
  if (step.kind === "add-member" && request.goal !== "rebuilt") {
    const dead = Object.entries(now.members).some(([name, member]) => {
      const model = members.get(name);
      if (model?.role !== "voter" || model.up || member.process === "up") return false;
      return (
        member.membership === "former" ||
        request.remove.includes(name) ||
        (member.reachable === "yes" && member.data === "absent")
      );
    });
    if (dead) found.push("adds a member before a lost one is removed");
  }
  const running = [...members].filter(([name, { up, role }]) => up && role !== "none" && name !== step.member);
  if (step.kind === "start-member" && members.get(step.member)?.copy === "none" && running.length > 0) {
    const newest = Math.max(...running.map(([, { version }]) => minorOf(version)));
    if (minorOf(step.version) > newest) found.push("a new member has a newer version than the cluster");
  }
  return found;
}

/** Checks what must be true at every moment, compared with the start of the plan. */
class Watch {
  moments = 0;
  private best: number;
  private readonly copies: number;
  private readonly versionsClose: boolean;
  private readonly quorate: boolean;
  private readonly request: PlanRequest;
  private readonly violations: Set<string>;
  private readonly noSpare: Record<string, number>;

  constructor(request: PlanRequest, state: Members, violations: Set<string>, noSpare: Record<string, number>) {
    this.request = request;
    this.violations = violations;
    this.noSpare = noSpare;
    const { spare, copies, minorsApart } = sumOf(state);
    this.quorate = spare >= 0;
    this.best = spare;
    this.copies = Math.min(2, copies, request.spec.members.length);
    this.versionsClose = minorsApart <= 1;
  }

  look(members: Members, step: Step | undefined, midStep: boolean): void {
    this.moments += 1;
    const { violations, request } = this;
    const what = step?.kind ?? "";
    const now = sumOf(members);
    // A single member with a full database rejects writes anyway.
    const mayPause = request.downtime || (request.goal === "writable" && now.voters === 1);
    if (this.quorate && now.spare < 0 && !mayPause) violations.add(`quorum is lost: ${what}`);
    if (this.best >= 1 && now.spare === 0) this.noteNoSpare(now, what, midStep);
    if (!midStep) this.best = Math.max(this.best, now.spare);
    if (now.copies < this.copies) violations.add(`one more loss would lose data: ${what}`);
    if (now.canLoseWrites) violations.add(`a majority lacks an acknowledged write: ${what}`);
    if (this.versionsClose && now.minorsApart > 1)
      violations.add(`versions differ by more than one minor version: ${what}`);
  }

  private noteNoSpare({ voters, down }: Sum, what: string, midStep: boolean): void {
    const why =
      voters <= 2 && down === 0
        ? "one or two voters"
        : midStep && down === 1 && voters <= 4
          ? `one of ${voters} voters is down during a step`
          : this.request.downtime && midStep
            ? "downtime accepted"
            : this.request.goal === "rebuilt"
              ? "a member has other data"
              : what === "stop-spare-member" && down === 1
                ? "one member is stopped on request"
                : undefined;
    if (why === undefined) this.violations.add(`no voter can be spared, without a reason: ${what}`);
    else this.noSpare[why] = (this.noSpare[why] ?? 0) + 1;
  }
}
