/** Keeps a plan from applying a cluster file that is older than the applied one. */
import type { AppliedFile } from "../../../adapters/records/applied-file.ts";
import { hasClusterFile } from "../../../cluster-file/connection.ts";
import { isPartOf } from "../../../cluster-file/text/fields.ts";
import { withUsersOf } from "../../../cluster-file/text/own-fields.ts";
import { goals } from "../../../engine/plan/goals/goals.ts";
import type { Goal, Plan } from "../../../engine/plan/plan.ts";
import type { World } from "../../../world/world.ts";
import type { Context } from "../../connect/context.ts";
import type { Survey } from "../survey/survey-values.ts";
import {
  latestApplied,
  noteSeen,
  recordApplied,
  takenBackBy,
  type FileSite,
  type RevertOptions,
} from "./compare-file.ts";
import { appliedByJournals } from "./from-journals.ts";
import type { TakenBack } from "./history.ts";
import { olderFileRefusal } from "./older-file.ts";

/** Their plans take nothing from the file to the members: they use the units and the data that are there. */
const withoutFile: readonly Goal[] = ["absent", "drilled", "stopped", "member-stopped", "restarted", "restore-undone"];

const takesFromFile = (goal: Goal): boolean =>
  goal === "users-added" || (goals[goal].changesNoHost !== true && !withoutFile.includes(goal));

export interface FileCheck {
  /** Empty when the file is not older, or the operator means to take the changes back. */
  readonly takenBack: readonly TakenBack[];
  /** Records the text as applied. Call it under the lock, or where the plan has no step. */
  record(text: string): Promise<void>;
}

export const unchecked: FileCheck = { takenBack: [], record: async () => undefined };

type FileSource = Pick<Context, "readText" | "isAppliedFile"> & { readonly options: Pick<Context["options"], "env"> };

/**
 * Compares the file of a plan with the applied one. The survey has read the shared records.
 * @param options rewrite: the text that the job gives the file
 */
export async function checkFile(
  source: FileSource,
  world: World,
  { spec, observation, formed }: Survey,
  goal: Goal,
  options: RevertOptions & { readonly rewrite?: string | undefined },
): Promise<FileCheck> {
  const written = hasClusterFile(spec) && takesFromFile(goal) ? await source.readText() : undefined;
  if (written === undefined) return unchecked;
  const site = { spec, world, env: source.options.env };
  const applied = (await latestApplied(world)) ?? (formed && (await appliedByJournals(site, observation)));
  const isOwn = source.isAppliedFile !== true;
  if (applied !== undefined && isOwn) await noteSeen(written, applied, site);
  const isJudged = applied !== undefined && options.acceptRevert !== true;
  const older = isJudged ? await takenBackBy(options.rewrite ?? written, applied, site, options) : [];
  async function record(text: string, base: string = text): Promise<void> {
    const after = await recordApplied(base, (await latestApplied(world)) ?? applied, site);
    // Only this machine's own file shows which changes it has had.
    if (isOwn) await noteSeen(text, after, site);
  }
  if (goal === "users-added") return ofUsers(site, applied, older, record);
  return { takenBack: older, record: isOwn && goals[goal].fulfilsFile === true ? record : unchecked.record };
}

/** Such a plan applies only the users and roles of its spec, so no other field is judged or recorded. */
function ofUsers(
  { spec, world }: FileSite,
  applied: AppliedFile | undefined,
  older: readonly TakenBack[],
  record: (text: string, base?: string) => Promise<void>,
): FileCheck {
  const names = { users: Object.keys(spec.auth?.users ?? {}), roles: Object.keys(spec.auth?.roles ?? {}) };
  const wholes = Object.entries(names).flatMap(([kind, ofKind]) => ofKind.map((name) => `auth.${kind}.${name}`));
  return {
    takenBack: older.filter(({ name }) => wholes.some((whole) => name === whole || isPartOf(name, whole))),
    async record(text) {
      const counting = await world.ledger.appliedFile();
      if (counting !== undefined && counting.serial === applied?.serial)
        await record(text, withUsersOf(counting.text, text, names));
      else if (older.length === 0) await record(text);
    },
  };
}

/** The other problems of such a plan follow from the old file, so the refusal stands alone. */
export const withFileChecked = ({ spec }: Survey, plan: Plan, { takenBack }: Pick<FileCheck, "takenBack">): Plan =>
  takenBack.length === 0
    ? plan
    : { ...plan, stages: [], settings: undefined, after: plan.before, problems: [olderFileRefusal(spec, takenBack)] };
