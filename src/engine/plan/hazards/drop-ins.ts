/** What the drop-ins of quorate's units mean for a plan. Only the operator changes them. */
import { repeating } from "../../../base/errors/advice.ts";
import { isFenced } from "../../../cluster-file/fence.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import type { Reachable } from "../../../adapters/host/host.ts";
import { reachableHost } from "../../observe/observation.ts";
import { differencesText, pathsOf, removalText } from "../../observe/override-reports.ts";
import { changedSettings, overridesOf, type Override } from "../../observe/overrides.ts";
import { effectOf, type Step } from "../../steps/kinds.ts";
import { goals } from "../goals/goals.ts";
import type { HazardContext } from "../hazards.ts";
import { presentUnit, unitsWrittenBy } from "../member-units.ts";
import { dropInProblem, wantedUnit } from "../overridden.ts";
import { refuse, refused, type Plan, type Problem } from "../plan.ts";
import { startsMember } from "./stop-effects.ts";

/** One member with drop-ins, and its steps. */
interface Subject {
  readonly context: HazardContext;
  readonly member: MemberSpec;
  readonly host: Reachable;
  readonly steps: readonly Step[];
}

/**
 * Names the drop-ins that override the cluster file. A start is refused only if it may be on other data, or as another
 * member. A change that would not arrive is not begun, but the starts and renewals before it are still done.
 */
export function withDropIns(context: HazardContext, plan: Plan): Plan {
  // The way back from a restore starts the members as they were.
  const subjects = context.goal === "restore-undone" ? [] : subjectsOf(context, plan);
  if (subjects.length === 0) return plan;
  const unsafe = subjects.flatMap((subject) => unsafeStart(subject) ?? []);
  const swallowed = subjects.flatMap((subject) => swallowedChange(subject) ?? []);
  const blocking = [...unsafe, ...swallowed.filter(({ member }) => unsafe.every((one) => one.member !== member))];
  const named = subjects
    .filter(({ member }) => unsafe.every((one) => one.member !== member.name))
    .flatMap((subject) => notice(subject, swallowed.length > 0) ?? []);
  if (blocking.length === 0) return { ...plan, problems: [...plan.problems, ...named] };
  const stages = unsafe.length > 0 || refused(plan) ? [] : repairsBeforeRestarts(plan);
  const after = stages.flatMap(({ steps }) => steps).reduce((facts, step) => effectOf(step, facts), plan.before);
  // As a problem of the whole cluster, it explains why the other members keep their settings too.
  const held = blocking.map((problem): Problem => ({ ...problem, member: undefined, severity: "degraded" }));
  return { ...plan, stages, after, problems: [...plan.problems, ...(stages.length > 0 ? held : blocking), ...named] };
}

function subjectsOf(context: HazardContext, { stages }: Plan): Subject[] {
  return context.spec.members.flatMap((member): Subject[] => {
    const host = reachableHost(context.observation, member.name);
    if (host?.ownStart === undefined || host.ownStart.dropIns.length === 0) return [];
    const steps = stages.flatMap((stage) => stage.steps).filter((step) => step.member === member.name);
    return [{ context, member, host, steps }];
  });
}

const mendingKinds: readonly Step["kind"][] = ["start-member", "promote-member", "mark-member", "renew-trust"];

/** A run may be killed after any stage, so the first stages of a plan are a safe plan too. */
function repairsBeforeRestarts({ stages }: Plan): Plan["stages"] {
  const firstRestart = stages.findIndex(({ steps }) => steps.some(({ kind }) => kind === "restart-member"));
  const before = stages.slice(0, firstRestart);
  const lastRepair = before.findLastIndex(({ steps }) => steps.some(({ kind }) => mendingKinds.includes(kind)));
  return before.slice(0, lastRepair + 1);
}

/** systemd starts a member again that a drill has killed. */
const leadsToStart = (step: Step): boolean => startsMember(step) || step.kind === "kill-member";

function overridesIn({ context, member, host }: Subject, text: string): readonly Override[] {
  const setAside = context.facts.members[member.name]?.adopted?.dropIns;
  return overridesOf(member, host, { text, version: context.version, setAside }).next;
}

/** What one of these units changes, and a drop-in would keep from arriving. */
function swallowedIn(subject: Subject, units: readonly string[]): Override[] {
  const present = presentUnit(subject);
  const all = units.flatMap((text) => {
    const changed = present === undefined ? undefined : changedSettings(present, text);
    return overridesIn(subject, text).filter(({ name, kind }) => changed?.includes(name) ?? kind !== "quiet");
  });
  return [...new Map(all.map((override) => [override.name, override])).values()];
}

function swallowedChange(subject: Subject): Problem | undefined {
  const restarts = subject.steps.filter(({ kind }) => kind === "restart-member");
  // An upgrade has several restarts, and the last one has what the cluster file asks for.
  const units = unitsWrittenBy(restarts, subject.member);
  const ofLast = swallowedIn(subject, units.slice(-1));
  const swallowed = ofLast.length > 0 ? ofLast : swallowedIn(subject, units);
  if (swallowed.length === 0) return undefined;
  const { name } = subject.member;
  const message = `a restart would not give ${name} the change, because ${pathsText(swallowed)} overrides it`;
  return blocked(subject, swallowed, message);
}

function unsafeStart(subject: Subject): Problem | undefined {
  const { context, member, steps } = subject;
  if (!steps.some(leadsToStart)) return undefined;
  const written = unitsWrittenBy(steps, member);
  const unit = written.at(-1) ?? presentUnit(subject);
  if (unit === undefined) return undefined;
  const vital = overridesIn(subject, unit).filter(({ kind }) => kind === "vital");
  // New data is made for one version of etcd, and a fence is all that keeps clients away from it.
  const needed = (goals[context.goal].fences === true ? written : [])
    .flatMap((text) => overridesIn(subject, text))
    .filter(({ name, wanted, found }) => (name === "program" ? isOtherRelease(wanted, found) : isFenced(wanted)));
  const [reason, overrides] =
    vital.length > 0
      ? ["may change its data, its identity or how it joins the cluster", vital]
      : ["overrides what this repair needs", needed.slice(0, 1)];
  if (overrides.length === 0) return undefined;
  const message = `quorate does not start ${member.name}, because ${pathsText(overrides)} ${reason}`;
  return blocked(subject, overrides, message);
}

function isOtherRelease(wanted: string | undefined, found: string | undefined): boolean {
  const releaseIn = (path = ""): string | undefined => /\/etcd-v([^/]+)\/etcd$/.exec(path)?.[1];
  return releaseIn(found) !== undefined && releaseIn(found) !== releaseIn(wanted);
}

const pathsText = (overrides: readonly Override[]): string => `${pathsOf(overrides).join(" and ")} on its host`;

function blocked({ context, member }: Subject, overrides: readonly Override[], what: string): Problem {
  const message = `${what}: ${differencesText(overrides)}`;
  const remedy = repeating`${removalText(member.name, overrides)}; then run the same command again`;
  return refuse("E_DROP_IN_BLOCKS", member.name, message, adviceFor(context.spec, remedy));
}

/**
 * Only a goal that promises the state in the file falls short of it. The others warn where they start the member.
 * @param isHeld the change in the file is not made, so the drop-ins are compared with the present unit
 */
function notice(subject: Subject, isHeld: boolean): Problem | undefined {
  const { context, member, host, steps } = subject;
  const fulfilsFile = context.goal === "running";
  if (!fulfilsFile && !steps.some(leadsToStart)) return undefined;
  const written = unitsWrittenBy(steps, member).at(-1);
  const present = presentUnit(subject);
  // An adopted member that keeps its own unit is compared with the file as a whole.
  if (present === undefined && (isHeld || written === undefined)) return undefined;
  const text = fulfilsFile && !isHeld ? wantedUnit(context, member, host).text : (present ?? written ?? "");
  const setAside = context.facts.members[member.name]?.adopted?.dropIns;
  const problem = dropInProblem(
    context.spec,
    member,
    overridesOf(member, host, { text, version: context.version, setAside }),
  );
  if (isHeld && problem?.severity === "warn") return undefined;
  return problem === undefined || fulfilsFile ? problem : { ...problem, severity: "warn" };
}
