/** The options that the jobs share which change a cluster. */
import type { Spec } from "../../cluster-file/spec.ts";
import type { PlanOptions } from "./survey/survey.ts";
import { demandMembers, demandPrompts } from "./check-options.ts";
import type { ConsentOptions } from "./consent.ts";
import type { JobOptions } from "./job.ts";
import type { ClientChoices } from "../../engine/plan/clients/scene.ts";
import type { RevertOptions } from "./applied/compare-file.ts";

export interface ChangeOptions extends JobOptions, ConsentOptions, RevertOptions {
  /** Only plan. */
  readonly dryRun?: boolean | undefined;
  /** Take over the lock; the holder's run is aborted. */
  readonly stealLock?: boolean | undefined;
  /** false: throw E_CHANGED when the cluster changes between planning and applying. Default: plan twice more. */
  readonly planAgain?: boolean | undefined;
  /** false: leave out `health` of the result, and the requests for it. */
  readonly checkHealth?: boolean | undefined;
}

export interface TrialOptions {
  /** Try nothing on the members' hosts before the first one stops, or a new one starts. */
  readonly skipHostChecks?: boolean | undefined;
}

export interface DowntimeOptions {
  /** Continue although the cluster is unavailable meanwhile, as one with one or two members is. */
  readonly acceptDowntime?: boolean | undefined;
}

/** What a plan for the cluster file does only when it is allowed to. */
export interface Allowances extends DowntimeOptions, ClientChoices {
  /** Members in whose way is foreign data, which is to be renamed. */
  readonly moveAside?: readonly string[] | undefined;
  /** Members whose data is gone for good: each is removed, and added again. */
  readonly replaceData?: readonly string[] | undefined;
  /** Members to remove that are not in the cluster file, by name or ID. */
  readonly remove?: readonly string[] | undefined;
  /** Drop the old CA although clients are known to have certificates of it. */
  readonly dropOldCa?: boolean | undefined;
  /** Stop serving clients without TLS, on a cluster that had `tls: off`. */
  readonly closePlaintext?: boolean | undefined;
  /** Users whose password is generated again, or with `password: prompt` asked of `userPassword` again. */
  readonly newPassword?: readonly string[] | undefined;
}

/** @throws QuorateError E_USAGE for a member that is not in the file, or a user without `password: prompt` */
export function planningOf(spec: Spec, allowances: Allowances): PlanOptions {
  const { moveAside = [], replaceData = [], remove = [] } = allowances;
  const { acceptDowntime = false, dropOldCa = false, closePlaintext = false } = allowances;
  demandMembers(spec, moveAside, "--move-aside");
  demandMembers(spec, replaceData, "--replace-data");
  demandPrompts(spec, allowances.newPassword ?? []);
  const { clients, balancerUpdated } = allowances;
  return {
    moveAside,
    replaceData,
    remove,
    downtime: acceptDowntime,
    dropOldCa,
    closePlaintext,
    clients,
    balancerUpdated,
  };
}
