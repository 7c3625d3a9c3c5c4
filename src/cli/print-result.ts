/** The end of a job that changes a cluster: what is printed, and the exit code. */
import { adviceWord } from "../base/errors/advice.ts";
import { isOfClient } from "../engine/plan/clients/client-problems.ts";
import { relocationIn } from "../engine/steps/kinds.ts";
import { keptBy } from "../engine/steps/relocation.ts";
import type { ChangeResult } from "../jobs/run/result.ts";
import { failureLines, problemBlocks, problemLines, problemListLines } from "../render/error-text.ts";
import { joinedProblems } from "../render/joined-problems.ts";
import { healthSummary } from "../render/health-lines.ts";
import { leftLines } from "../render/left-lines.ts";
import { nothingMoreToDo, nothingToDo, planLines } from "../render/plan-text.ts";
import { fitted } from "../render/wrap.ts";
import type { View } from "./live-view.ts";
import { exit, type Session } from "./session.ts";

const codes: Readonly<Record<ChangeResult["outcome"], number>> = {
  done: exit.done,
  planned: exit.done,
  degraded: exit.degraded,
  interrupted: exit.interrupted,
  refused: exit.trouble,
  failed: exit.trouble,
};

export const codeOf = ({ outcome }: ChangeResult): number => codes[outcome];

/** For a job whose run ends with no other result. @returns the exit code */
export function printDone(session: Session, result: ChangeResult, sentence: string): number {
  if (result.report?.outcome === "done") session.print(...fitted([sentence], session.layout.width));
  return codeOf(result);
}

/** @param view has followed the job's last run, and knows the steps that failed */
export function printResult(session: Session, result: ChangeResult, view?: View): void {
  const { outcome, report, problems } = result;
  const ofMembers = problems.filter((one) => !isOfClient(one));
  if (report === undefined) printNoRun(session, result, view !== undefined);
  else if (outcome === "degraded") session.note(...problemListLines(ofMembers, session.layout));
  else if (outcome === "interrupted")
    session.note(`Stopped after the current stage.${report.rest ? "" : " Run the same command again to continue."}`);
  else if (outcome === "failed") printFailure(session, result, view);
  if (report !== undefined) printClients(session, result);
  printKept(session, result);
  printSideEffects(session, result);
  if (result.members === undefined) printRest(session, result);
}

/** After a failure, the state of the members is followed by the command already. */
function printRest(session: Session, { report, members }: ChangeResult): void {
  const rest = report?.rest;
  if (rest === undefined) return;
  session.event({ type: "rest-of-repair", ...rest });
  const done = `The data is ${rest.data}, and clients may write to it, so do not repeat this run.`;
  const text = members === undefined ? `${done} For what is left, ${rest.next}.` : done;
  session.note("", ...fitted([text], session.layout.width));
}

function printSideEffects(session: Session, { plan, sideEffects: problems }: ChangeResult): void {
  if (problems === undefined) return;
  session.event({ type: "side-effects", cluster: plan.cluster, problems });
  if (!session.json)
    session.warn(...joinedProblems(problems).flatMap((one) => ["", ...problemLines(one, session.layout)]));
}

/** The plan has named these clients, but its warnings have scrolled away by the end of the run. */
function printClients(session: Session, { plan }: ChangeResult): void {
  const problems = plan.problems.filter(isOfClient);
  if (problems.length === 0) return;
  session.event({ type: "clients-affected", cluster: plan.cluster, problems });
  if (!session.json)
    session.warn(...joinedProblems(problems).flatMap((one) => ["", ...problemLines(one, session.layout)]));
}

function printFailure(session: Session, result: ChangeResult, view: View | undefined): void {
  const { members, undone = false } = result;
  if (!session.json) printFailedSteps(session, result, view);
  if (members === undefined) return;
  printRest(session, result);
  const command = result.report?.rest?.commands[0]?.map(adviceWord).join(" ") ?? session.command;
  session.event({ type: "members-left", members, undone, command });
  session.note("", ...leftLines(members, undone, session.layout.width), `  ${command}`);
}

/** The plan has named the directories that a move leaves, but its warnings have scrolled away by the end of the run. */
function printKept(session: Session, { plan, report }: ChangeResult): void {
  if (report?.outcome !== "done" && report?.outcome !== "degraded") return;
  const lines = plan.stages
    .flatMap(({ steps }) => steps)
    .flatMap((step) => {
      const relocation = relocationIn(step);
      return relocation === undefined ? [] : keptBy(relocation).map((path) => `  ${step.member}: ${path}`);
    });
  if (lines.length === 0) return;
  session.note("", ...fitted(["The old files are kept until you remove them:", ...lines], session.layout.width));
}

export function printWayBack(session: Session, { wayBack }: ChangeResult): void {
  if (wayBack === undefined) return;
  session.event({ type: "way-back", next: wayBack.next });
  session.note("", ...fitted([`To go back, ${wayBack.next}.`], session.layout.width));
}

function printNoRun(session: Session, { plan, outcome }: ChangeResult, followsRun: boolean): void {
  const isRefused = outcome === "refused";
  session.event({ type: isRefused ? "refused" : "nothing-to-do", cluster: plan.cluster, problems: plan.problems });
  if (isRefused) session.note(...planLines(plan, { ...session.layout, versionSource: "" }));
  else {
    session.note(...problemBlocks(plan, session.layout).flat());
    session.print(followsRun ? nothingMoreToDo(plan) : nothingToDo(plan));
  }
}

function printFailedSteps(session: Session, { report, health }: ChangeResult, view: View | undefined): void {
  const failure = report?.failure;
  if (failure === undefined) return;
  const cluster = [...(health === undefined ? [] : healthSummary(health)), "later stages were not started"].join("; ");
  const failed = Object.entries(view?.progress.members ?? {}).flatMap(([member, { title, failure: own }]) =>
    own === undefined ? [] : [{ member, title, failure: own }],
  );
  const failures = failed.length > 0 ? failed : [{ member: undefined, title: "the run", failure }];
  session.warn(...failures.flatMap((one) => failureLines({ ...one, cluster }, session.layout)));
}
