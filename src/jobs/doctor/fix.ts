/** `doctor --fix`: examine, repair, and examine again. */
import { diagnose } from "../../engine/diagnosis/diagnose.ts";
import type { ClusterEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import { isServing } from "../../engine/diagnosis/judges/ending/runs.ts";
import { lastingLinks } from "../../engine/diagnosis/judges/peers/failed-links.ts";
import { repairFor, type NoRepair, type Repair } from "../../engine/diagnosis/repair.ts";
import type { Context } from "../connect/context.ts";
import { afterRemoval } from "../recover/remove-gone.ts";
import { demandNotAborted } from "../run/change.ts";
import { demandSameName } from "../run/consent.ts";
import { hasEnded, type ChangeResult } from "../run/result.ts";
import { examineForRepair } from "./doctor.ts";
import type { DoctorOptions } from "./options.ts";
import type { Examination } from "./examination.ts";
import { runRepair, type RepairOptions } from "./run-repair.ts";

export interface FixOptions extends Omit<RepairOptions, "copyFrom">, Pick<DoctorOptions, "sampleMs"> {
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

export async function fix(given: Context, options: FixOptions = {}): Promise<FixResult> {
  let context = given;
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
    repairs.push(made);
    tried.add(keyOf(repair, examination));
    if (!isChanged || made.result.outcome === "interrupted") return ended;
    if (repair.kind === "remove" && hasEnded(made.result)) context = afterRemoval(context, made.result.plan);
  }
}

function examine(context: Context, options: FixOptions, last: ChangeResult | undefined): Promise<Examination> {
  const { sampleMs, signal } = options;
  const once = (): Promise<Examination> => examineForRepair(context, { sampleMs, signal });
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

async function attempt(
  context: Context,
  repair: Repair,
  { evidence }: Examination,
  options: FixOptions,
): Promise<RepairMade> {
  const withCopy: RepairOptions = { ...options, copyFrom: options.copy === false ? undefined : evidence };
  options.onEvent?.({ type: "repair-started", repair });
  const made: RepairMade = { repair, result: await runRepair(context, repair, withCopy) };
  options.onEvent?.({ type: "repair-ended", ...made });
  return made;
}

const mostExaminations = 4;
const pauseMs = 3_000;

/**
 * The examination that follows a repair. A dial that began while a member was down may fail after its return, and etcd
 * then calls that connection inactive until the next one succeeds.
 * @returns the first examination in which no dial to a serving member fails, or else the last
 */
export async function examineAfterRepair<T extends { readonly evidence: ClusterEvidence }>(
  examine: () => Promise<T>,
  sleep: (milliseconds: number) => Promise<void>,
): Promise<T> {
  for (let count = 1; ; count += 1) {
    const examination = await examine();
    if (count >= mostExaminations || !mayReconnect(examination.evidence)) return examination;
    await sleep(pauseMs);
  }
}

const mayReconnect = (evidence: ClusterEvidence): boolean =>
  lastingLinks(evidence, "unresolved", "refused", "undelivered").some(({ to }) => isServing(to.seen));
