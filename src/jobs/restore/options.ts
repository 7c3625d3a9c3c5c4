/** The options and the result of `restore`, and the options that exclude each other. */
import { QuorateError } from "../../base/errors/errors.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { wasFound } from "../../cluster-file/target.ts";
import type { ExactChoice } from "../../data/coordination/coordination.ts";
import type { RestoreRecord } from "../../engine/observe/restore-record.ts";
import { platformOfCluster } from "../../platforms/of-cluster.ts";
import type { SourceChoice } from "../connect/snapshot/source-choice.ts";
import type { Allowances, ChangeOptions } from "../run/options.ts";
import type { ChangeResult } from "../run/result.ts";
import type { RestoreSource } from "./restore-source.ts";

export interface RestoreChoices extends ExactChoice {
  readonly source: RestoreSource;
  /** A private folder on this machine, with room for the snapshot twice, which exists until the restore ends. */
  readonly folder: string;
  /** Only finish the last restore. No other one is begun, however long ago that one has ended. */
  readonly continue?: boolean | undefined;
  /** Give up an unfinished restore. */
  readonly anew?: boolean | undefined;
  /**
   * Keep clients out until the started members are checked, which needs a second start and a world that was opened with
   * `behindFence`. By default only a restore that was begun with the fence has it.
   */
  readonly fence?: boolean | undefined;
  /** Leave out the backup's keys of the v2 API. Without this, a cluster that would not serve them is refused. */
  readonly dropV2?: boolean | undefined;
  /** Where the data has no authentication and the present users are unknown, give every client full access. */
  readonly acceptNoAuth?: boolean | undefined;
  /** Take the users, roles and passwords of the restored data, in place of the present ones. */
  readonly authFromBackup?: boolean | undefined;
  /** Do not try units, certificates and peer connections on the hosts before the old members stop. */
  readonly skipHostChecks?: boolean | undefined;
  /** The plan for a restore-tested backup leaves the throw-away start of its new data to the run. */
  readonly defersTrial?: boolean | undefined;
  /**
   * Nobody reads the question, as with `--yes`; in the library by default without `confirm`. A cluster that serves its
   * own history then needs a named backup or point in time, if the archive has later writes.
   */
  readonly unattended?: boolean | undefined;
  /** No unfinished restore is continued, and the cluster's data counts as lost. */
  readonly isRehearsal?: boolean | undefined;
  /** Added to the revision, in place of the computed amount; 0n keeps the revision and the history. */
  readonly bumpRevision?: bigint | undefined;
}

export interface RestoreOptions
  extends
    ChangeOptions,
    SourceChoice,
    Pick<Allowances, "moveAside">,
    Omit<RestoreChoices, "source" | "folder" | "isRehearsal" | "defersTrial"> {
  /** Without a cluster file: the names of members whose hosts will not return. The restored cluster lacks them. */
  readonly gone?: readonly string[] | undefined;
}

export interface RestoreResult extends ChangeResult {
  /** What is restored, and the cluster ID and revision that result. */
  readonly record: RestoreRecord | undefined;
  /** The run has failed, and `undoRestore` can return to the old data. */
  readonly undoable: boolean;
}

/** @throws QuorateError E_USAGE */
export function demandFitOptions(options: RestoreOptions & Pick<RestoreChoices, "isRehearsal">): void {
  // Without types, nothing else keeps a request for some keys from replacing all of them.
  if ("prefix" in options && options.prefix !== undefined)
    throw new QuorateError("E_USAGE", "`restore` replaces all keys, so it takes no prefix", {
      next: "use `restoreKeys`",
    });
  if ("namespace" in options && options.namespace !== undefined)
    throw new QuorateError("E_USAGE", "`restore` replaces all keys, so it takes no namespace", {
      next: "use `restoreNamespace`",
    });
  if (("beforeDeletion" in options && options.beforeDeletion === true) || ("deletions" in options && options.deletions))
    throw new QuorateError("E_USAGE", "`restore` replaces all keys, so it undoes no deletion", {
      next: "to undo a deletion, call the method `restoreKeys` or `restoreNamespace`",
    });
  const { anew, isRehearsal, backup, snapshot, revision, time } = options;
  if (
    options.continue === true &&
    (anew === true || isRehearsal === true || (backup ?? snapshot ?? revision ?? time) !== undefined)
  )
    throw new QuorateError("E_USAGE", "--continue begins no restore, so it takes no source, --anew or --rehearse", {
      next: "give only --continue to finish the last restore, or leave it out to begin one",
    });
}

/** @throws QuorateError E_USAGE for members that cannot be fenced */
export function demandPossibleFence(spec: Spec, { fence }: RestoreOptions): void {
  if (fence !== true) return;
  const next = "leave out --fence";
  if (platformOfCluster(spec).hasControlPlane === true)
    throw new QuorateError(
      "E_USAGE",
      "a cluster of kubeadm has no fence: its API servers are stopped until the check",
      { next },
    );
  if (wasFound(spec))
    throw new QuorateError(
      "E_USAGE",
      "members in containers or their owner's units have no fence, since their settings are not changed",
      { next },
    );
}
