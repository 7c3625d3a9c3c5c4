/**
 * Advice for the time when clients may write to restored or recovered data. Steps, hosts and the catalogue do not know
 * how far a run has come, and advise the same command again, which may then replace that data. Pure.
 */
import { byHand, command, joined, onlyIf, quorate, withFile } from "../../base/errors/advice.ts";
import { catalogue } from "../../base/errors/catalogue.ts";
import type { ErrorCode, QuorateError } from "../../base/errors/errors.ts";
import type { Spoken } from "../../base/errors/instructions.ts";
import type { Advised, Instructions, Remedy } from "../../base/errors/remedy.ts";
import { adviceOf, remediesOf, withAdvice } from "../../base/errors/advised.ts";
import { hasClusterFile, type Connection } from "../../cluster-file/connection.ts";
import { adviceFor, partsFor } from "../../platforms/of-cluster.ts";
import type { Deviation } from "../conformance/deviation.ts";
import { isHostDown } from "../plan/hazards/reach.ts";
import { refused, type Plan, type Problem } from "../plan/plan.ts";
import type { Step } from "../steps/kinds.ts";
import type { Failure } from "./events.ts";
import { isFenced } from "../observe/recovery-record.ts";
import { recovers } from "../steps/note-recovery.ts";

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
  const ifGone = onlyIf("a host is gone for good", byHand`see docs/members.md#replace-a-host`);
  if (isAnyAway) return { data: "restored", ...adviceFor(spec, ...continuation(spec).remedies, withFile(ifGone)) };
  return { data: "restored", ...adviceFor(spec, byHand`run ${quorate(hasClusterFile(spec) ? "up" : "doctor")}`) };
}

export const continuation = (spec: Connection): RestOfRepair => ({
  data: "restored",
  ...adviceFor(spec, byHand`run ${quorate("restore", "--continue")}`),
});

/** The words after `quorate` of each of its commands. */
const verbsIn = ({ words = [] }: Spoken): (readonly string[])[] =>
  words.flatMap((word) => (typeof word === "object" && word.argv[0] === "quorate" ? [word.argv.slice(1)] : []));

const givesUpData = (args: readonly string[]): boolean =>
  args[0] === "restore" ? !args.includes("--continue") : args[0] === "destroy" || args.includes("--start-over");

/** A platform may restore with commands of its own, so the kind counts too. */
const mayReplaceData = (spec: Connection, remedy: Remedy): boolean =>
  remedy.kind === "restore" ||
  partsFor(spec, remedy).some((part) => part.kind === "repeat" || verbsIn(part).some(givesUpData));

/** These two commands are refused until the repair is finished. */
const needsFinished = (spec: Connection, remedy: Remedy): boolean =>
  partsFor(spec, remedy).some((part) => verbsIn(part).some(([verb]) => verb === "plan" || verb === "up"));

const fitsUnfinished = (spec: Connection, remedy: Remedy): boolean =>
  !mayReplaceData(spec, remedy) && !needsFinished(spec, remedy);

/** A sentence without remedies is safe: test/repo/remedies.test.ts lets none name a command or repeat the run. */
const remediesIn = (advised: Advised, code: ErrorCode): readonly Remedy[] =>
  remediesOf(advised) ?? remediesOf(catalogue[code]) ?? [];

const isSafe = (spec: Connection, advised: Advised, code: ErrorCode): boolean =>
  !remediesIn(advised, code).some((remedy) => mayReplaceData(spec, remedy));

/** What removes the cause, without a command that repeats the run. */
function corrections(spec: Connection, advised: Advised, code: ErrorCode): readonly Remedy[] {
  const all = remediesIn(advised, code).filter((remedy) => partsFor(spec, remedy).length > 0);
  const fits = all.map((remedy) => fitsUnfinished(spec, remedy));
  if (!fits.includes(false)) return all;
  if (isHostDown(code)) return [byHand`bring the host back if you can`];
  if (isFailedCheck(code)) return [byHand`check the host and the disk of each member that differs or does not answer`];
  // A joint such as ", or " belongs to the remedy before it.
  const kept = all.flatMap((remedy, at) => (!fits[at] ? [] : fits[at - 1] === false ? joined("; ", remedy) : remedy));
  return kept.length === 0 ? [byHand`correct the cause`] : kept;
}

const isFailedCheck = (code: ErrorCode): boolean => code === "E_RESTORE_CHECK" || code === "E_RECOVERY_CHECK";

/** Where the data is really wrong, only the operator can decide to give up the writes to it. */
const lastResorts = (code: ErrorCode): Remedy[] =>
  isFailedCheck(code) ? [onlyIf("the check fails again", byHand`see ${command("quorate", "explain", code)}`)] : [];

function adviceWith(spec: Connection, rest: RestOfRepair, advised: Advised, code: ErrorCode): Instructions {
  const done = byHand`the data is ${rest.data}, so do not repeat this run`;
  const [first = done, ...others] = corrections(spec, advised, code);
  return adviceFor(spec, done, joined("; ", first), ...others, ...rest.remedies, ...lastResorts(code));
}

/** A step's failure names no command, since the run may yet return to the old data. */
export function ofFailedStep(spec: Connection, failure: Failure): Failure {
  const { code } = failure;
  if (remediesIn(failure, code).every((remedy) => fitsUnfinished(spec, remedy))) return failure;
  return withAdvice(failure, adviceOf(adviceFor(spec, ...corrections(spec, failure, code), ...lastResorts(code))));
}

export const ofFailedRun = (spec: Connection, rest: RestOfRepair, failure: Failure): Failure => ({
  ...failure,
  ...adviceWith(spec, rest, failure, failure.code),
});

export const ofThrown = (spec: Connection, rest: RestOfRepair, error: QuorateError): QuorateError =>
  error.changed(error.parts, adviceWith(spec, rest, error.instructions, error.code));

export const ofDeviation = (spec: Connection, rest: RestOfRepair, deviation: Deviation): Deviation =>
  isSafe(spec, deviation, "E_NOT_AS_WANTED")
    ? deviation
    : { ...deviation, ...adviceWith(spec, rest, deviation, "E_NOT_AS_WANTED") };

export const ofProblem = (spec: Connection, rest: RestOfRepair, problem: Problem): Problem =>
  isSafe(spec, problem, problem.code) ? problem : { ...problem, ...adviceWith(spec, rest, problem, problem.code) };

/** @param rest by default, what is left after the last stage */
export function withProblemsAfter(
  spec: Connection,
  plan: Plan,
  rest: RestOfRepair | undefined = restOfRepair(spec, plan, plan.stages.length),
): Plan {
  return rest === undefined ? plan : { ...plan, problems: plan.problems.map((one) => ofProblem(spec, rest, one)) };
}
