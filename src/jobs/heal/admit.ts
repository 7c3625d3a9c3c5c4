/** Which plans healing may apply: a job plans from the cluster file, which may have unapplied edits. Pure. */
import { byHand, command, quorate } from "../../base/errors/advice.ts";
import { catalogue } from "../../base/errors/catalogue.ts";
import { memberNamed, type Spec } from "../../cluster-file/spec.ts";
import { losesWrites } from "../../engine/copies/judge-copies.ts";
import type { SetAside } from "../../engine/copies/set-aside.ts";
import { reachableHost } from "../../engine/observe/observation.ts";
import { isOverride, type Plan } from "../../engine/plan/plan.ts";
import { kindOf, relocationIn, type Step } from "../../engine/steps/kinds.ts";
import type { Survey } from "../run/survey/survey.ts";
import { leave, wait, type HealAction, type Hold } from "./decision.ts";
import { holdFor, signOn } from "./host-signs.ts";
import { subjectOf } from "./stored.ts";
import { standingStop } from "../../engine/observe/stop-record.ts";

/** Data is set aside and never deleted, so this bounds what healing leaves on a host. */
export const mostSetAside = 10;

const applyFile = byHand`see ${quorate("plan")}, and apply or revert the change`;

/** @returns undefined when the plan does what the action says, and nothing else */
export function objectionToPlan(action: HealAction, plan: Plan, survey: Survey): Hold | undefined {
  const refusal = plan.problems.find(({ severity }) => severity === "refuse");
  if (refusal !== undefined) {
    const { code, message, passing, next = catalogue[code].next } = refusal;
    return passing === true ? wait("changed", message) : leave("refused", `the plan is refused: ${message}`, next);
  }
  const effect = plan.problems.find(({ needsPerson }) => needsPerson === true);
  if (effect !== undefined)
    return leave("refused", `the plan needs a person: ${effect.message}`, effect.next ?? catalogue[effect.code].next);
  if (action.kind === "shrink") return undefined;
  const steps = plan.stages.flatMap((stage) => stage.steps);
  const foreign = steps.find((step) => !isMeant(step, action, plan));
  if (foreign !== undefined) {
    const text = `the file has a change that is not applied; for ${foreign.member}: ${kindOf(foreign).title(foreign)}`;
    return leave("file-differs", text, applyFile);
  }
  const removes = steps.some(({ kind, member }) => kind === "remove-member" && member === action.member);
  if (action.kind === "replace" && removes && plan.before.members[action.member]?.reachable === "yes")
    return wait("changed", `the host of ${action.member} answers again`);
  return otherVersion(plan, steps, survey) ?? tooMuchSetAside(action, steps, survey);
}

function isMeant(step: Step, action: HealAction, { before }: Plan): boolean {
  if (step.kind === "retire-member" || kindOf(step).risk === "none") return true;
  // A removed member runs again after a reboot of its read-only host.
  const { membership, listed } = before.members[step.member] ?? {};
  if (kindOf(step).process === "stops" && membership === "former" && listed === "absent") return true;
  if (action.kind === "retire" || relocationIn(step) !== undefined) return false;
  if (action.kind === "remove-learner")
    return step.kind === "remove-member" && before.members[step.member]?.learner === true;
  return step.member === action.member || step.member === subjectOf(action);
}

function otherVersion({ version, before }: Plan, steps: readonly Step[], { spec }: Survey): Hold | undefined {
  if (spec.etcd.version === undefined || steps.every(({ kind }) => kind !== "start-member")) return undefined;
  if (Object.values(before.members).some((one) => one.serving === "yes" && one.version === version)) return undefined;
  return leave("file-differs", `the file asks for etcd ${version}, which no member runs yet`, applyFile);
}

function tooMuchSetAside({ member }: HealAction, steps: readonly Step[], { observation }: Survey): Hold | undefined {
  const copies = reachableHost(observation, member)?.moved?.length ?? 0;
  if (copies < mostSetAside || steps.every(({ kind }) => kind !== "move-aside")) return undefined;
  const next = "remove those that are not needed, and find out why its data is damaged so often";
  return leave("set-aside", `the host of ${member} has ${copies} directories that were set aside`, next);
}

/** A replaced host may return with writes that its member has acknowledged alone. */
export function objectionToRetiring(setAside: readonly SetAside[], { former }: Spec): Hold | undefined {
  const member = former.find(({ name }) => losesWrites(setAside.filter((one) => one.name === name)));
  if (member === undefined) return undefined;
  const save = command("quorate", "export", "keys", "--snapshot", member.paths.data, "--skip-hash-check");
  const next = byHand`on its host, stop etcd and save its keys with ${save}; then take it out of the file, and run ${quorate("up")}`;
  return leave("may-lose-data", `the former member ${member.name} may have writes that the cluster lacks`, next);
}

/** The survey is newer than what the policy has seen of the host. */
export function objectionOfHost({ kind, member }: HealAction, { spec, observation }: Survey): Hold | undefined {
  const stop = kind === "rebuild" || kind === "replace" ? standingStop(observation, member) : undefined;
  if (stop !== undefined) return holdFor(member, { kind: "stopped-on-request", ...stop });
  if (kind !== "rebuild") return undefined;
  const sign = signOn(observation.hosts[member], memberNamed(spec, member));
  return sign && holdFor(member, sign);
}

/** @returns why a plan does not make the spare a voter, as far as the spare is the reason */
export function faultOfSpare(spare: string, { problems }: Plan): string | undefined {
  const own = problems.filter(({ member, severity }) => member === spare && severity !== "warn");
  return own.find((problem) => problem.code !== "E_NOT_JOINED" && !isOverride(problem))?.message;
}
