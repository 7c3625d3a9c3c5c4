import { resolve } from "node:path";
import { QuorateError, QuorateErrors } from "../../base/errors/errors.ts";
import { again, byHand, joined } from "../../base/errors/advice.ts";
import { lineOf } from "../../base/versions/versions.ts";
import { containerIn, program } from "../../platforms/bitnami/migration/translate.ts";
import { openUpkeep } from "../../world/open-upkeep.ts";
import type { ConnectedWorld } from "../../world/world.ts";
import { backupRound, watchSigningKey } from "../backup/backup.ts";
import type { Context } from "../connect/context.ts";
import { demandSameName, obtainConsent, type ConsentOptions, type NameOptions } from "../run/consent.ts";
import { inPhase, inTransfer, type JobOptions } from "../run/job.ts";
import { whyUnsound } from "./next-move.ts";
import { observeSet, openSet, type SetObservation, type SetSite } from "./observe-set.ts";
import { planMigration } from "./plan-migration.ts";
import { targetOf, type MigrationRecord } from "./record.ts";
import type { MigrateResult, MigrationPlan, MigrationStep } from "./report.ts";
import { runMigration } from "./run-migration.ts";
import { planManifests, writeManifests } from "./write-manifests.ts";

export interface MigrateOptions extends JobOptions, ConsentOptions, NameOptions {
  /** etcd's official image, with the whole version in its tag. Needed unless there is `undo`. */
  readonly image?: string | undefined;
  /** Only write the new manifests to this directory. */
  readonly out?: string | undefined;
  /** Go back to the saved definition. */
  readonly undo?: boolean | undefined;
  /** Only plan, with dry runs on the API server. */
  readonly dryRun?: boolean | undefined;
}

/**
 * Move a StatefulSet of Bitnami's chart to etcd's official image, continue doing so, or undo it.
 * @throws QuorateErrors with an E_MIGRATE for each obstacle; QuorateError E_MIGRATE, E_USAGE, E_NOT_CONFIRMED and others
 */
export async function migrate(context: Context, options: MigrateOptions): Promise<MigrateResult> {
  demandOneJob(options);
  return context.inConnection(async (connection, world) => {
    demandSameName(connection.name, options);
    const site = await openSet(connection, world);
    const seen = await observeSet(site);
    const { image, out } = options;
    if (image === undefined || out === undefined) return change(context, { ...site, world }, seen, options);
    const planned = await planManifests(site, seen, image);
    announce(planned.plan, options);
    const files = await writeManifests(resolve(context.cwd, out), planned);
    return { outcome: "written", plan: planned.plan, backup: undefined, files };
  });
}

/** @throws QuorateError E_USAGE */
export function demandOneJob({ image, out, undo, dryRun }: MigrateOptions): void {
  if ((image === undefined) !== (undo === true))
    throw new QuorateError("E_USAGE", "a migration needs either --image or --undo", { next: "give one of them" });
  if (out !== undefined && (undo === true || dryRun === true))
    throw new QuorateError("E_USAGE", "--out excludes --undo and --dry-run", { next: "leave one of them out" });
}

function announce(plan: MigrationPlan, { onEvent }: JobOptions): void {
  onEvent?.({ type: "migration-planned", plan });
  if (plan.obstacles.length === 0) return;
  throw new QuorateErrors(plan.obstacles.map(({ message, next }) => new QuorateError("E_MIGRATE", message, { next })));
}

type ConnectedSite = SetSite & { readonly world: ConnectedWorld };

async function change(
  { command }: Context,
  site: ConnectedSite,
  seen: SetObservation,
  options: MigrateOptions,
): Promise<MigrateResult> {
  const { plan, goal: aimed } = await planMigration(site, seen, options.image);
  if (aimed === undefined) return { outcome: "unchanged", plan, backup: undefined, files: [] };
  announce(plan, options);
  const goal = await tryDefinition(site, seen, aimed);
  if (options.dryRun === true) return { outcome: "planned", plan, backup: undefined, files: [] };
  const onStep = (step: MigrationStep): void => void options.onEvent?.({ type: "migration-step", step });
  const tried = plan.pods.length === 0 ? undefined : await tryImage(site, goal);
  if (tried !== undefined) onStep({ kind: "image", text: tried });
  // An undo must also work on a cluster that cannot be backed up.
  const isNew = goal.direction === "forward" && seen.record?.isFinished !== false;
  const canBackUp = !plan.continues && whyUnsound(seen.members) === undefined;
  const backup = isNew || canBackUp ? await testedBackup(site, options) : undefined;
  if (backup !== undefined) onStep({ kind: "backup", text: `took the backup ${backup}, and tested its restore` });
  const text = `This changes the StatefulSet of ${plan.cluster}, and replaces its pods.`;
  await obtainConsent(options, { cluster: plan.cluster, text, plan: undefined, needsName: true });
  const onWait = (why: string): void => void options.onEvent?.({ type: "migration-waits", why });
  const run = { goal, planned: seen, command, signal: options.signal, onStep, onWait };
  await inPhase(options, "apply", () => runMigration(site, openUpkeep(site.world), run));
  return { outcome: "done", plan, backup, files: [] };
}

/** @returns its name @throws QuorateError E_MIGRATE when its test restore has not worked */
async function testedBackup({ connection, world }: ConnectedSite, options: JobOptions): Promise<string> {
  const reportKey = await watchSigningKey(world, (path) => options.onEvent?.({ type: "signing-key-created", path }));
  const taking = inTransfer(options, (transfer) => backupRound(connection, world, { ...transfer, verify: true }));
  const { verified, problems } = await taking.finally(reportKey);
  if (verified !== undefined && verified.proven.length > 0) return verified.name;
  throw new QuorateError("E_MIGRATE", "the test restore of the backup has not worked; nothing was changed", {
    found: problems.map(({ code, message }) => `${message} (${code})`).join("\n"),
    remedies: [
      byHand`correct that`,
      again,
      joined("; ", byHand`a test restore needs etcd on PATH, or a way to download it`),
    ],
  });
}

/**
 * What is tried before consent, so that no member stops for a definition that cannot run.
 * Dry runs on the server. @returns the goal with the server's defaults, as later observations have them
 */
async function tryDefinition(
  { editor }: SetSite,
  { set }: SetObservation,
  goal: MigrationRecord,
): Promise<MigrationRecord> {
  const held = { template: targetOf(goal), updateStrategy: { type: "OnDelete" } };
  const { template } = await editor.tryDefinition(set, held);
  return goal.direction === "forward" ? { ...goal, after: template } : goal;
}

/** @returns what has run; undefined when no pod is on a node @throws QuorateError E_MIGRATE */
async function tryImage({ editor, container }: SetSite, goal: MigrationRecord): Promise<string | undefined> {
  const { image, command } = containerIn(targetOf(goal), container);
  // A migration that an earlier release has begun names the program by its path.
  const named = goal.direction === "forward" ? command?.[0] : undefined;
  const versions = await editor.tryImage(image, named ?? program);
  const other = versions.find((version) => lineOf(version) !== lineOf(goal.version));
  if (other !== undefined)
    throw new QuorateError("E_MIGRATE", `${image} has etcd ${other}, and the data is of ${lineOf(goal.version)}`, {
      next: "name an image of that minor version; no member was stopped",
    });
  return versions[0] && `etcd ${versions[0]} of the image starts on the members' nodes`;
}
