/** The actions that the last observations rule out. The others are still decided by their plans. Pure. */
import type { NoRepair, RepairAction } from "../../../engine/diagnosis/repair.ts";
import { isOutage } from "../outage.ts";
import type { ClusterState, Hindrance, RunKind, Unavailable } from "../state.ts";

export interface Circumstances {
  readonly state: ClusterState;
  /** What `doctor --fix` would do; undefined until the present trouble was examined. */
  readonly repair: RepairAction | Pick<NoRepair, "kind" | "reason"> | undefined;
  /** The members are in containers, whose volumes only the fix itself reads. */
  readonly hasUnreadVolumes: boolean;
  /** This process runs something for the cluster. */
  readonly isBusy: boolean;
}

const forLackOfEvidence: readonly NoRepair["reason"][] = ["unknown-cause", "not-certain", "no-hosts"];

const holds: Readonly<Record<Hindrance, (now: Circumstances) => boolean>> = {
  "invalid-file": ({ state }) => state.fileProblems.length > 0,
  "no-hosts": ({ state }) => state.withoutHosts !== undefined,
  "plan-refused": ({ state }) => state.drift?.plan.refused === true,
  "no-quorum": ({ state }) => isOutage(state),
  "voter-down": ({ state }) =>
    state.members.some(({ voter, healthy, readOnly }) => voter === true && healthy === false && readOnly !== true),
  "no-spare": ({ state: { quorum } }) => quorum !== undefined && quorum.voters <= quorum.needed,
  alarm: ({ state }) => (state.alarms ?? []).length > 0,
  corrupt: ({ state }) => (state.alarms ?? []).some(({ kind }) => kind === "CORRUPT"),
  "no-room": ({ state }) =>
    state.members.every(({ host, dbInUseBytes = 0 }) => (host?.diskFreeBytes ?? Infinity) < dbInUseBytes) &&
    state.members.length > 0,
  "cannot-rehearse": ({ state }) => state.rehearsals?.canRun === false,
  "no-backup": ({ state: { backups, observed } }) =>
    !observed.backups.stale && observed.backups.error === undefined && backups?.latest === undefined,
  "not-examined": ({ repair }) => repair === undefined,
  "no-repair": ({ repair, hasUnreadVolumes }) =>
    repair?.kind === "none" && !(hasUnreadVolumes && forLackOfEvidence.includes(repair.reason)),
  busy: ({ isBusy }) => isBusy,
};

/** The first that holds is the reason. */
const hindrances: Readonly<Record<RunKind, readonly Hindrance[]>> = {
  apply: ["no-hosts", "plan-refused"],
  backup: ["no-quorum"],
  defragment: ["no-quorum", "corrupt", "voter-down", "no-spare", "no-room"],
  drill: ["no-hosts", "no-quorum", "alarm", "voter-down", "no-spare"],
  rehearse: ["cannot-rehearse", "no-backup"],
  fix: ["not-examined", "no-repair"],
};

/** A repair that defragments has the same needs. `recover-space` compacts first, and also takes a single member. */
function ofRepair({ repair }: Circumstances): readonly Hindrance[] {
  if (repair?.kind === "shrink" && repair.keep === undefined) return hindrances.defragment;
  return repair?.kind === "recover-space" && !repair.keepsHistory ? ["voter-down"] : [];
}

export function unavailableIn(now: Circumstances): Unavailable {
  const entries = Object.entries(hindrances).flatMap(([action, own]) => {
    const further = action === "fix" ? ofRepair(now) : [];
    const reason = (["invalid-file", ...own, ...further, "busy"] as const).find((one) => holds[one](now));
    return reason === undefined ? [] : [[action, reason] as const];
  });
  return Object.fromEntries(entries);
}
