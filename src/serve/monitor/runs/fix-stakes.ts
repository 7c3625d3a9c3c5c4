/** What a repair gives up, as its own survey has found it. The Fix dialog shows this, and consent is bound to it. Pure. */
import type { Invocation } from "../../../base/errors/advised-command.ts";
import { losesWrites } from "../../../engine/copies/judge-copies.ts";
import type { SetAside } from "../../../engine/copies/set-aside.ts";
import type { Repair } from "../../../engine/diagnosis/repair.ts";
import { mayLoseWrites, type Choice, type Diagnosed } from "../../../engine/recovery/diagnosis.ts";
import { lossOfRecovery, lossOfRestore, mayBeInSetAside } from "../../../engine/recovery/loss-phrase.ts";
import type { JobEvent } from "../../../jobs/events.ts";
import { diagnosisLines } from "../../../render/diagnosis-text.ts";
import { keysAccessOf, restoreLines } from "../../../render/restore-text.ts";
import { setAsideLines } from "../../../render/set-aside-text.ts";
import { plain } from "../../../render/style.ts";
import type { Prepared } from "../state.ts";

export interface Stakes extends Pick<Prepared, "report" | "loses" | "disablesAuth"> {
  /** The values that say which writes are given up. They do not change with the time alone. */
  readonly extent: readonly unknown[];
}

const width = 100;

/** For a job that reports nothing of its own. */
export const stakesOfRepair = ({ mayLoseData, finding }: Repair): Stakes => ({
  loses: mayLoseData ? (finding.loses ?? "writes that the members have acknowledged") : undefined,
  extent: [],
});

/** @returns undefined for an event that says nothing about a loss */
export function stakesIn(event: JobEvent, repair: Repair, invocation: Invocation): Stakes | undefined {
  if (event.type === "diagnosed") return stakesOfRecovery(event.recovery, repair, invocation);
  if (event.type === "restore-chosen") return ofRestore(event);
  if (event.type !== "loss-found") return undefined;
  const { setAside } = event;
  return {
    report: setAsideLines(setAside, width),
    loses: repair.mayLoseData || losesWrites(setAside) ? mayBeInSetAside : undefined,
    extent: extentOfSetAside(setAside),
  };
}

export function stakesOfRecovery(
  recovery: Diagnosed,
  repair: Pick<Repair, "kind" | "mayLoseData">,
  invocation: Invocation,
): Stakes {
  const { diagnosis } = recovery;
  const { choice, setAside = [] } = diagnosis;
  const isAtStake = mayLoseWrites(diagnosis) || (repair.mayLoseData && repair.kind !== "recover");
  return {
    report: diagnosisLines(recovery, { width, style: plain }, invocation),
    loses: isAtStake ? lossOfRecovery(diagnosis) : undefined,
    extent: [diagnosis.case, choice && extentOfChoice(choice), ...extentOfSetAside(setAside)],
  };
}

const extentOfChoice = ({ survivor, loss, source }: Choice): unknown[] => [
  survivor,
  String(loss.keep),
  loss.dropped.map(({ index }) => String(index)),
  loss.ahead.map(({ name, entries }) => `${name} ${entries}`),
  loss.unread,
  String(loss.named),
  source.mayLackV2,
  source.mending !== undefined,
];

const extentOfSetAside = (setAside: readonly SetAside[]): unknown[] =>
  setAside
    .filter(({ loss }) => loss !== "nothing")
    .map(({ name, loss, revisions, logged }) => [name, loss, revisions?.join(), logged.map(({ index }) => `${index}`)]);

function ofRestore({ spec, restore }: Extract<JobEvent, { type: "restore-chosen" }>): Stakes {
  const { record, auth, reverting } = restore;
  return {
    report: restoreLines(spec, restore, width, keysAccessOf(spec, restore)),
    loses: lossOfRestore(restore),
    ...(auth === "off-accepted" && { disablesAuth: true }),
    extent: [record.source, record.revision, auth, reverting?.loss],
  };
}
