/** Adds to a survey what undoing the unfinished restore needs. */
import { byHand, quorate } from "../../base/errors/advice.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import { hasClusterFile } from "../../cluster-file/connection.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Reachable } from "../../adapters/host/host.ts";
import { reachableHost } from "../../engine/observe/observation.ts";
import { readKept, type Kept } from "../../engine/observe/restore-kept.ts";
import { latestRestore, restoreOn, type RestorePhase } from "../../engine/observe/restore-record.ts";
import type { Undoing } from "../../engine/plan/restoration.ts";
import { dataOn } from "../../engine/steps/restore-kept.ts";
import type { World } from "../../world/world.ts";
import type { Survey } from "../run/survey/survey.ts";
import { platformKeeps } from "../../platforms/of-cluster.ts";

interface Changed {
  readonly member: MemberSpec;
  readonly host: Reachable;
  readonly phase: RestorePhase;
  readonly kept: Kept;
}

const refusal = (message: string, remedy?: Remedy): QuorateError =>
  new QuorateError("E_RESTORE_UNDO", message, { remedies: remedy && [remedy] });

/** For `settledPlan` with the goal "restore-undone". @throws QuorateError E_RESTORE_UNDO */
export async function withWayBack(surveyed: Survey, world: World): Promise<Survey> {
  const { spec, observation } = surveyed;
  const latest = latestRestore(spec, observation);
  const starting = hasClusterFile(spec) ? "up" : "recover";
  if (latest === undefined || latest.phases.every((phase) => phase === "done"))
    throw latest?.record.undone === true
      ? refusal("the latest restore is undone already", byHand`${quorate(starting)} starts members that do not run`)
      : refusal("no host records an unfinished restore");
  const { record, phases } = latest;
  if (record.undone !== true && phases.includes("done"))
    throw refusal("the restore has ended on some hosts already", byHand`${quorate("restore")} finishes it`);
  const changed = (await Promise.all(spec.members.map((member) => changedOn(surveyed, world, member)))).flat();
  const { replaces = record.replaces } = changed[0]?.kept ?? {};
  if (record.undone !== true && changed.every(({ kept }) => kept.data !== replaces))
    throw refusal(
      "no member of the cluster file had data of the old cluster",
      byHand`${quorate("restore")} continues the restore, and ${quorate("restore", "--anew")} begins another`,
    );
  return {
    ...surveyed,
    restoration: {
      record: { ...record, replaces, undone: true },
      undoing: Object.fromEntries(changed.map((one) => [one.member.name, undoingOf(one, spec)])),
      snapshot: undefined,
      isChecked: false,
      fence: false,
      own: [],
      folders: {},
      lost: [],
    },
  };
}

async function changedOn({ observation }: Survey, world: World, member: MemberSpec): Promise<Changed[]> {
  const host = reachableHost(observation, member.name);
  const { phase = "done" } = restoreOn(observation, member) ?? {};
  if (host === undefined || phase === "done") return [];
  const kept = await readKept(world.host(member.name), member);
  if (kept !== undefined) return [{ member, host, phase, kept }];
  throw refusal(
    `${member.name} has no record of its old unit; earlier releases of quorate kept none`,
    byHand`${quorate("restore")} finishes the restore; the old data stays in the directories *.aside-restore-*`,
  );
}

function undoingOf({ host, phase, kept }: Changed, spec: Spec): Undoing {
  const isInPlace = dataOn(host) === kept.data;
  const hadData = kept.data !== "absent" && kept.data !== "empty";
  return {
    from: isInPlace || !hadData ? [] : kept.folders.map(({ aside }) => aside),
    keepsRunning: phase === "begun" && isInPlace,
    // Without data, a member of quorate's own would bootstrap an empty cluster.
    starts: kept.ran && (hadData || platformKeeps(spec, "settings")),
    served: kept.served,
  };
}
