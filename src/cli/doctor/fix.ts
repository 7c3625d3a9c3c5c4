/** `quorate doctor --fix`. */
import { hasEnded } from "../../jobs/run/result.ts";
import type { JobEvent } from "../../jobs/events.ts";
import { fix, type FixResult } from "../../jobs/doctor/fix.ts";
import { doctorLines } from "../../render/doctor-text.ts";
import { planLines } from "../../render/plan-text.ts";
import { noRepairLines, repairJson, repairLines } from "../../render/repair-text.ts";
import { planJson } from "../../render/run-json.ts";
import { fitted } from "../../render/wrap.ts";
import { changedSession } from "../connection/access.ts";
import { forRepair } from "../connection/for-repair.ts";
import type { ConnectionFlags } from "../connection/flags.ts";
import { followChange } from "../follow-change.ts";
import type { OnEvent } from "../follow-job.ts";
import { printResult } from "../print-result.ts";
import { printDiagnosis, printSurvivor } from "../recovery-view.ts";
import { restoreView } from "../restore-view.ts";
import type { SecretOptions } from "../secrets.ts";
import type { Session } from "../session.ts";
import type { NameOptions } from "../typed-name.ts";
import type { VaultOptions } from "../vault-options.ts";
import type { ChangeOptions } from "../verb.ts";
import { contextOf } from "../world.ts";

export interface FixFlags extends SecretOptions, ConnectionFlags, VaultOptions, ChangeOptions, NameOptions {
  readonly dryRun?: boolean;
  readonly acceptDowntime?: boolean;
  readonly acceptNoAuth?: boolean;
  /** Seconds. */
  readonly sample?: number;
}

export async function fixCluster(given: Session, flags: FixFlags): Promise<FixResult> {
  const { ssh, unit, become } = flags;
  // Without --fix, these flags add hosts to what is examined. With it, they name the cluster.
  const named = ssh === undefined ? given : changedSession(given, { access: { ...given.access, ssh, unit, become } });
  const session = await forRepair(named);
  const context = contextOf(session, flags);
  const onEvent = fixView(session, flags);
  const { name, acceptDowntime, acceptNoAuth, sample } = flags;
  const following = { ...flags, preview: `${session.command} --dry-run`, onEvent };
  const change = followChange(session, context, following);
  const result = await fix(context, {
    ...change,
    name,
    acceptDowntime,
    acceptNoAuth,
    sampleMs: sample && sample * 1000,
  });
  printEnd(session, result, flags);
  return result;
}

function fixView(session: Session, flags: FixFlags): OnEvent {
  const ofRestore = restoreView(session, flags);
  return (event) => {
    printExamination(session, event);
    printDiagnosis(session, event);
    ofRestore(event);
    if (event.type === "repair-started") session.print(...repairLines(event.repair, session.layout));
    if (event.type === "copy-saved" || event.type === "copy-failed") printCopy(session, event);
    if (event.type === "repair-ended") printRepairEnd(session, event);
    if (event.type === "result" && flags.dryRun === true) printDryRun(session, event);
  };
}

/** What follows may be another fault, which must not look like a failure of this repair. */
function printRepairEnd(session: Session, { result }: Extract<JobEvent, { type: "repair-ended" }>): void {
  printSurvivor(session, result);
  if (result.outcome === "done") session.print("The repair is done. quorate examines the cluster again.");
}

function printExamination(session: Session, event: JobEvent): void {
  if (event.type !== "examined") return;
  const { diagnosis, evidence } = event.examination;
  const repair = repairJson(event.repair);
  session.event({ type: "examined", cluster: evidence.cluster, at: evidence.at, diagnosis, repair });
  if (event.repairs > 0) session.print("");
  session.print(...doctorLines(diagnosis, evidence, session.layout));
}

function printCopy(session: Session, copy: Extract<JobEvent, { type: "copy-saved" | "copy-failed" }>): void {
  session.event(copy);
  if (copy.type === "copy-saved") session.print(`A snapshot of ${copy.member} is in ${copy.path}`);
  else session.note(...fitted([`! no snapshot of ${copy.member} could be saved: ${copy.why}`], session.layout.width));
}

function printDryRun(session: Session, { result }: Extract<JobEvent, { type: "result" }>): void {
  if (result.outcome !== "planned") return printResult(session, result);
  session.event({ type: "repair-plan", ...planJson(result.plan) });
  session.print(...planLines(result.plan, { ...session.layout, versionSource: result.survey.versionSource }));
}

function printEnd(session: Session, { left, evidence, repairs }: FixResult, { dryRun }: FixFlags): void {
  if (left.kind === "none") session.print(...noRepairLines(left, evidence, session.layout));
  if (dryRun === true) return session.print("Dry run: nothing was changed.");
  const last = repairs.at(-1)?.result;
  if (left.kind === "none" || last?.outcome === "interrupted") return;
  const why =
    last === undefined || hasEnded(last) ? "quorate has no further repair for it" : "its repair did not finish";
  session.print("", `The fault is still there, and ${why}.`);
}
