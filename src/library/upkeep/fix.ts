/** `doctor --fix`: examine, repair, and examine again. */
import { diagnose } from "../../engine/diagnosis/diagnose.js";
import { isServing } from "../../engine/diagnosis/judges/ending/runs.js";
import { repairFor, type NoRepair, type Repair } from "../../engine/diagnosis/repair.js";
import { examineAfterRepair } from "../../use-cases/doctor/after-repair.js";
import { demandNotAborted } from "../change/change.js";
import { hasEnded, type ChangeResult } from "../change/result.js";
import { demandSameName } from "../consent.js";
import type { Context } from "../context.js";
import { doctor, type DoctorOptions, type Examination } from "../inspect/doctor.js";
import { runRepair, type RepairOptions } from "./run-repair.js";

export interface FixOptions extends Omit<RepairOptions, "copyFrom" | "exactly">, Pick<DoctorOptions, "sampleMs"> {
  /** false: save no snapshot before a repair. The plans set old data aside in any case. */
  readonly copy?: boolean | undefined;
}

export interface RepairMade {
  readonly repair: Repair;
  /** It may be refused, or failed. */
  readonly result: ChangeResult;
}

/** The last examination, which follows the last repair that has changed something. */
export interface FixResult extends Examination {
  readonly repairs: readonly RepairMade[];
  /** What follows from that examination. A repair here was tried without success, or only planned. */
  readonly left: Repair | NoRepair;
}

/** More than a cluster of seven needs. */
const mostRepairs = 8;

export async function fix(context: Context, options: FixOptions = {}): Promise<FixResult> {
  demandSameName((await context.readConnection()).name, options);
  const repairs: RepairMade[] = [];
  const tried = new Set<string>();
  let isChanged = false;
  const watching: FixOptions = {
    ...options,
    onEvent(event) {
      isChanged ||= event.type === "run";
      return options.onEvent?.(event);
    },
  };
  for (;;) {
    const examined = await examine(context, options, repairs.at(-1)?.result);
    const examination = withUnreadKeys(examined, repairs.at(-1)?.result);
    demandNotAborted(options);
    const repair = repairFor(examination.diagnosis, examination.evidence);
    options.onEvent?.({ type: "examined", examination, repair, repairs: repairs.length });
    const ended: FixResult = { ...examination, repairs, left: repair };
    if (repair.kind === "none" || !mayGoOn(repairs) || tried.has(keyOf(repair, examination))) return ended;
    isChanged = false;
    const made = await attempt(context, repair, examination, watching);
    repairs.push(...made);
    for (const one of made) tried.add(keyOf(one.repair, examination));
    if (!isChanged || made.some(({ result }) => result.outcome === "interrupted")) return ended;
  }
}

function examine(context: Context, options: FixOptions, last: ChangeResult | undefined): Promise<Examination> {
  const { sampleMs, signal } = options;
  const once = (): Promise<Examination> => doctor(context, { sampleMs, signal });
  if (last === undefined || !hasEnded(last)) return once();
  return examineAfterRepair(once, async (milliseconds) => {
    await context.inConnection((_, { clock }) => clock.sleep(milliseconds, signal));
    demandNotAborted(options);
  });
}

/** A member that crashed when its keys were read after a repair may serve again by now, without them. */
export function withUnreadKeys(examination: Examination, last: ChangeResult | undefined): Examination {
  const unread = (last?.report?.deviations ?? []).filter(({ unreadable }) => unreadable === true);
  if (unread.length === 0) return examination;
  const members = examination.evidence.members.map((member) =>
    unread.some((one) => one.member === member.name)
      ? { ...member, lost: member.lost ?? "its keys could not be read after the repair" }
      : member,
  );
  const evidence = { ...examination.evidence, members };
  return { ...examination, evidence, diagnosis: diagnose(evidence) };
}

/** Nothing follows a failure. */
function mayGoOn(earlier: readonly RepairMade[]): boolean {
  const last = earlier.at(-1);
  return earlier.length < mostRepairs && (last === undefined || hasEnded(last.result));
}

/** What did not help once is not tried again. But while others are down, a rebuild may only get as far as their start. */
function keyOf(repair: Repair, { evidence }: Examination): string {
  const others = repair.kind === "rebuild" ? evidence.members.filter(({ name }) => name !== repair.member) : [];
  const serving = others.filter(isServing).map(({ name }) => name);
  return JSON.stringify([repair.kind, repair.finding.members, serving]);
}

/** Where `recover` finds no member to go on from, a backup is what is left. */
async function attempt(
  context: Context,
  repair: Repair,
  { evidence }: Examination,
  options: FixOptions,
): Promise<RepairMade[]> {
  const withCopy: RepairOptions = { ...options, copyFrom: options.copy === false ? undefined : evidence };
  async function make(one: Repair): Promise<RepairMade> {
    options.onEvent?.({ type: "repair-started", repair: one });
    const made: RepairMade = { repair: one, result: await runRepair(context, one, withCopy) };
    options.onEvent?.({ type: "repair-ended", ...made });
    return made;
  }
  const first = await make(repair);
  const { result } = first;
  const hasNoSurvivor = result.outcome === "refused" && result.problems.some(({ code }) => code === "E_NO_SURVIVOR");
  const areAllSeen = evidence.members.every(({ host }) => host?.state === "reached");
  if (!hasNoSurvivor || !areAllSeen) return [first];
  const restoring: Repair = { kind: "restore", finding: repair.finding, mayLoseData: true, unless: repair.unless };
  return [first, await make(restoring)];
}
