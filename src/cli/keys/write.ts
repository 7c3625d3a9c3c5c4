/** Show, confirm and write the keys of a backup or an export. */
import { count } from "../../base/errors/count.ts";
import type { KeySet } from "../../data/keys/key-set.ts";
import { parseKey } from "../../data/keys/key-text.ts";
import { refused } from "../../engine/plan/plan.ts";
import type { ChangeResult } from "../../jobs/run/result.ts";
import type { Context } from "../../jobs/connect/context.ts";
import type { JobEvent } from "../../jobs/events.ts";
import type { RestoreKeysOptions } from "../../jobs/keys/restore.ts";
import { writeKeys as write } from "../../jobs/keys/import.ts";
import { skippedJson, skippedLines } from "../../render/coordination-text.ts";
import { planLines } from "../../render/plan-text.ts";
import type { KeyChoice } from "../../jobs/keys/write-keys.ts";
import { followChange } from "../follow-change.ts";
import { printDone } from "../print-result.ts";
import type { SecretOptions } from "../secrets.ts";
import { exit, type Session } from "../session.ts";
import type { VaultOptions } from "../vault-options.ts";
import type { ChangeOptions } from "../verb.ts";
import { contextOf } from "../world.ts";
import { printDeletionEvent } from "./deletion.ts";
import { printDifferences } from "./output.ts";
import { printSourceEvent } from "./source-events.ts";
import { keepHeapTight } from "./tight-heap.ts";

export interface WriteOptions extends KeyChoice, ChangeOptions, SecretOptions {
  readonly prefix?: string;
  readonly names?: readonly string[] | undefined;
  readonly toPrefix?: string | undefined;
  readonly dryRun?: boolean;
}

/** @returns the exit code */
export const writeKeys = (session: Session, keys: KeySet, options: WriteOptions): Promise<number> =>
  followKeys(session, options, (context, chosen) => write(context, { ...chosen, keys }));

/** Call a job that writes keys; show each difference, and ask. @returns the exit code */
export async function followKeys(
  session: Session,
  options: WriteOptions & VaultOptions,
  job: (context: Context, chosen: RestoreKeysOptions) => Promise<ChangeResult>,
): Promise<number> {
  keepHeapTight();
  const context = contextOf(session, options);
  const { deleteExtra, dropLeases, missingOnly, overwrite, exact, names, toPrefix, prefix = "" } = options;
  const following = followChange(session, context, {
    ...options,
    preview: `${session.command} --dry-run`,
    onEvent(event) {
      printDeletionEvent(session, event);
      printSourceEvent(session, event);
      return event.type === "keys-compared" ? printComparison(session, event) : undefined;
    },
  });
  const result = await job(context, {
    ...following,
    deleteExtra,
    dropLeases,
    missingOnly,
    overwrite,
    exact,
    prefix: parseKey(prefix),
    names: names?.map(parseKey),
    toPrefix: toPrefix === undefined ? undefined : parseKey(toPrefix),
  });
  if (options.dryRun !== true) return printDone(session, result, `The keys are written to ${result.plan.cluster}.`);
  const { plan, survey } = result;
  session.print(...planLines(plan, { ...session.layout, versionSource: survey.versionSource }));
  if (refused(plan)) session.event({ type: "refused", cluster: plan.cluster, problems: plan.problems });
  return refused(plan) ? exit.trouble : exit.done;
}

async function printComparison(session: Session, compared: JobEvent & { type: "keys-compared" }): Promise<void> {
  const { differences, extra, skipped = [], locks = [] } = compared;
  const leased = differences.filter(({ after }) => (after?.lease ?? 0n) !== 0n).length;
  if ((await printDifferences(session, differences)) > 0) session.print("");
  if (skipped.length + locks.length > 0)
    session.event({ type: "keys-coordination", skipped: skippedJson(skipped), locks, leasedKeys: leased });
  session.note(...skippedLines(skipped, locks, session.layout.width));
  if (extra > 0) session.note(`! ${count(extra, "key")} that only the cluster has will stay; see --delete-extra.`);
  if (leased > 0)
    session.note(`! ${count(leased, "key")} will expire unless a client renews the lease; see --drop-leases.`);
}
