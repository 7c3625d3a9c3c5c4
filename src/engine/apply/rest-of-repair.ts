/**
 * Advice for the time when clients may write to restored or recovered data. Steps, hosts and the catalogue do not know
 * how far a run has come, and advise the same command again, which may then replace that data. Pure.
 */
import { byHand, command, joined, onlyIf, quorate, withFile } from "../../base/errors/advice.js";
import { catalogue } from "../../base/errors/catalogue.js";
import type { ErrorCode, QuorateError } from "../../base/errors/errors.js";
import type { Instructions, Remedy } from "../../base/errors/remedy.js";
import { hasClusterFile, type Connection } from "../../cluster-file/connection.js";
import { adviceFor } from "../../platforms/of-cluster.js";
import type { Deviation } from "../conformance/deviation.js";
import { isHostDown } from "../plan/hazards/reach.js";
import { refused, type Plan, type Problem } from "../plan/plan.js";
import type { Step } from "../steps/kinds.js";
import type { Failure } from "./events.js";
import { isFenced } from "../observe/recovery-record.js";
import { recovers } from "../steps/note-recovery.js";

/** What is done, and the one command that does what is left. That command replaces no data, whenever it is run. */
export interface RestOfRepair extends Instructions {
  readonly data: "restored" | "recovered";
}

const replacing: readonly Step["kind"][] = ["send-data", "copy-data", "exchange-data", "remove-others"];

const opensToClients = (step: Step): boolean => step.kind === "note-restore" && step.record.phase === "checked";

/** A fenced recovery opens its members to clients only after it has recorded their comparison. */
const isBehindFence = (step: Step): boolean =>
  step.kind === "note-recovery" && step.record.phase === "compared" && isFenced(step.record);

/**
 * @param stage the position of the stage that has begun last, or the number of stages after the last one
 * @returns undefined for other plans, and while clients cannot have used the new data
 */
export function restOfRepair(spec: Connection, plan: Plan, stage: number): RestOfRepair | undefined {
  const stepsFrom = (first: number): Step[] => plan.stages.slice(first).flatMap(({ steps }) => steps);
  if (refused(plan) || stepsFrom(stage).some(({ kind }) => replacing.includes(kind))) return undefined;
  if (stepsFrom(stage).some(isBehindFence)) return undefined;
  if (plan.goal === "recovered" && recovers(stepsFrom(0)))
    return { data: "recovered", ...adviceFor(spec, byHand`run ${quorate("recover")}`) };
  if (plan.goal !== "restored" || stepsFrom(stage + 1).some(opensToClients)) return undefined;
  // A host that was away still records the restore as unfinished, and other commands refuse once it is back.
  const isAnyAway = spec.members.some(({ name }) => plan.before.members[name]?.reachable !== "yes");
  if (stage < plan.stages.length) return continuation(spec);
  const ifGone = onlyIf("a host is gone for good", byHand`see docs/guides/members.md#replace-a-host`);
  if (isAnyAway) return { data: "restored", ...adviceFor(spec, ...continuation(spec).remedies, withFile(ifGone)) };
  return { data: "restored", ...adviceFor(spec, byHand`run ${quorate(hasClusterFile(spec) ? "up" : "doctor")}`) };
}

export const continuation = (spec: Connection): RestOfRepair => ({
  data: "restored",
  ...adviceFor(spec, byHand`run ${quorate("restore", "--continue")}`),
});

type Advised = Partial<Omit<Instructions, "next">> & { readonly next?: string | undefined };

/** Most advice is a sentence, so there is no value that would show this. */
const mayReplaceData =
  /\bsame command\b|\bcommand again\b|\bsame call\b|\bquorate restore\b(?! --continue)|--anew|--start-over/;

const isSafe = ({ next }: Advised, code: ErrorCode): boolean => !mayReplaceData.test(next ?? catalogue[code].next);

/** These two commands are refused until the repair is finished. */
const fitsUnfinished = (advised: Advised, code: ErrorCode): boolean =>
  isSafe(advised, code) && !/\bquorate (?:plan|up)\b/.test(advised.next ?? "");

/** What removes the cause, without a command that repeats the run. */
function corrections(advised: Advised, code: ErrorCode): readonly Remedy[] {
  if (fitsUnfinished(advised, code)) return advised.remedies ?? [byHand`${advised.next ?? catalogue[code].next}`];
  if (isHostDown(code)) return [byHand`bring the host back if you can`];
  if (code === "E_RESTORE_CHECK" || code === "E_RECOVERY_CHECK")
    return [byHand`check the host and the disk of each member that differs or does not answer`];
  const clauses = (advised.next ?? catalogue[code].next).split(/; (?:then )?|,? and (?:then )?(?=run |the same )/);
  const kept = clauses.filter((next) => fitsUnfinished({ next }, code));
  return [byHand`${kept.length === 0 ? "correct the cause" : kept.join("; ")}`];
}

/** Where the data is really wrong, only the operator can decide to give up the writes to it. */
const lastResorts = (code: ErrorCode): Remedy[] =>
  code === "E_RESTORE_CHECK" || code === "E_RECOVERY_CHECK"
    ? [onlyIf("the check fails again", byHand`see ${command("quorate", "explain", code)}`)]
    : [];

function adviceWith(spec: Connection, rest: RestOfRepair, advised: Advised, code: ErrorCode): Instructions {
  const done = byHand`the data is ${rest.data}, so do not repeat this run`;
  const [first = done, ...others] = corrections(advised, code);
  return adviceFor(spec, done, joined("; ", first), ...others, ...rest.remedies, ...lastResorts(code));
}

/** A step's failure names no command, since the run may yet return to the old data. */
export function ofFailedStep(spec: Connection, failure: Failure): Failure {
  if (fitsUnfinished(failure, failure.code)) return failure;
  const { remedies: _remedies, steps: _steps, commands: _commands, ...seen } = failure;
  return { ...seen, next: adviceFor(spec, ...corrections(failure, failure.code), ...lastResorts(failure.code)).next };
}

export const ofFailedRun = (spec: Connection, rest: RestOfRepair, failure: Failure): Failure => ({
  ...failure,
  ...adviceWith(spec, rest, failure, failure.code),
});

export const ofThrown = (spec: Connection, rest: RestOfRepair, error: QuorateError): QuorateError =>
  error.changed(error.message, adviceWith(spec, rest, { next: error.next }, error.code));

export const ofDeviation = (spec: Connection, rest: RestOfRepair, deviation: Deviation): Deviation =>
  isSafe(deviation, "E_NOT_AS_WANTED")
    ? deviation
    : { ...deviation, ...adviceWith(spec, rest, deviation, "E_NOT_AS_WANTED") };

/** @param rest by default, what is left after the last stage */
export function withProblemsAfter(
  spec: Connection,
  plan: Plan,
  rest: RestOfRepair | undefined = restOfRepair(spec, plan, plan.stages.length),
): Plan {
  if (rest === undefined) return plan;
  const reworded = (problem: Problem): Problem =>
    isSafe(problem, problem.code) ? problem : { ...problem, ...adviceWith(spec, rest, problem, problem.code) };
  return { ...plan, problems: plan.problems.map(reworded) };
}
