/** What a migration, its continuation or its undo would do, and what refuses it. Changes nothing. */
import { isDeepStrictEqual } from "node:util";
import { QuorateError } from "../../base/errors/errors.ts";
import { hazardsOf } from "../../base/versions/hazards.ts";
import { versionOfImage } from "../../base/versions/image.ts";
import { compareVersions, lineOf, oldestFirst } from "../../base/versions/versions.ts";
import { configurationFlags } from "../../engine/observe/configuration-file.ts";
import type { Remarks, Template } from "../../platforms/bitnami/migration/manifests.ts";
import { controllerObstacles, cronJobNotes, helmNotes } from "../../platforms/bitnami/migration/owners.ts";
import { configurationPath, containerIn, isBitnamis, translate } from "../../platforms/bitnami/migration/translate.ts";
import type { Translation } from "../../platforms/bitnami/migration/translate.ts";
import { isRemovingHook, removalNote } from "../../platforms/bitnami/stop-hook.ts";
import { whyUnsound } from "./next-move.ts";
import { whyOtherMembers, type SetObservation, type SetSite } from "./observe-set.ts";
import { targetOf, type Direction, type MigrationRecord } from "./record.ts";
import type { MigrationPlan } from "./report.ts";

export interface PlannedMigration {
  readonly plan: MigrationPlan;
  /** undefined when there is nothing to do. */
  readonly goal: MigrationRecord | undefined;
}

interface Aim extends Remarks {
  readonly goal: MigrationRecord;
}

/** @param image undefined: undo @throws QuorateError E_USAGE, E_MIGRATE, E_CONTAINER, E_CONTAINER_DENIED */
export async function planMigration(
  site: SetSite,
  seen: SetObservation,
  image: string | undefined,
): Promise<PlannedMigration> {
  const { record, set } = seen;
  const present = containerIn(seen.definition.template, site.container);
  const isBegun = record !== undefined && !record.isFinished;
  const isUndone = image === undefined && record === undefined && isBitnamis(present);
  const isMigrated = image === present.image && !isBegun && !isBitnamis(present);
  if (isUndone || isMigrated) return { plan: planOf(site, seen, isUndone ? "back" : "forward"), goal: undefined };
  const aim = image === undefined ? aimBack(site, seen) : await aimForward(site, seen, image);
  const { goal } = aim;
  const source = goal.direction === "forward" ? goal.before.template : goal.after;
  const hasTemplate = isDeepStrictEqual(seen.definition.template, targetOf(goal));
  const isAtSource = isDeepStrictEqual(seen.definition.template, source);
  const left = seen.members
    .filter(({ uid, isCurrent }) => !hasTemplate || (uid !== undefined && !isCurrent))
    .toReversed();
  const plan: MigrationPlan = {
    ...planOf(site, seen, goal.direction),
    from: hasTemplate || isAtSource ? containerIn(source, site.container).image : present.image,
    to: containerIn(targetOf(goal), site.container).image,
    continues: isBegun && record.direction === goal.direction,
    pods: left.toSorted((a, b) => +a.isLeader - +b.isLeader).map(({ name }) => name),
    notes: [...downtimeNotes(seen), ...aim.notes, ...(goal.direction === "forward" ? helmNotes(set) : [])],
    obstacles: [...controllerObstacles(set), ...aim.obstacles],
  };
  return { plan, goal };
}

/** A plan without a change. */
export function planOf(site: SetSite, { set }: SetObservation, direction: Direction): MigrationPlan {
  const { image } = containerIn(set.spec.template, site.container);
  return {
    cluster: site.connection.name,
    statefulSet: `${set.metadata.namespace}/${set.metadata.name}`,
    direction,
    from: image,
    to: image,
    continues: false,
    pods: [],
    secret: site.editor.recordName,
    notes: [],
    obstacles: [],
  };
}

const downtimeNotes = ({ members }: SetObservation): string[] =>
  members.length > 2 ? [] : ["With fewer than three members, the cluster is unavailable while a pod is replaced."];

/** That of the members, and else of their image or log. */
function runningVersion({ connection }: SetSite, { members }: SetObservation): string | undefined {
  const [member] = connection.workload?.members ?? [];
  const [oldest] = oldestFirst(members.flatMap(({ status }) => status?.version ?? []));
  return oldest ?? member?.version;
}

function aimBack(site: SetSite, seen: SetObservation): Aim {
  const { record, definition } = seen;
  if (record === undefined)
    throw new QuorateError("E_MIGRATE", `there is no saved definition: no Secret ${site.editor.recordName}`, {
      next: "only a migration by quorate can be undone",
    });
  const aim: Aim = { goal: { ...record, direction: "back", isFinished: false }, obstacles: [], notes: [] };
  const running = runningVersion(site, seen);
  if (running === undefined || lineOf(running) !== lineOf(record.version))
    aim.obstacles.push({
      message: `the saved definition is for etcd ${record.version}, and the members run ${running ?? "an unknown one"}`,
      next: "stay on the present image",
    });
  if (!isKnownTemplate(definition.template, record))
    aim.notes.push("The pod template was changed after the migration began. That change is lost.");
  return aim;
}

const isKnownTemplate = (template: Template, { before, after }: MigrationRecord): boolean =>
  isDeepStrictEqual(template, after) || isDeepStrictEqual(template, before.template);

async function aimForward(site: SetSite, seen: SetObservation, image: string): Promise<Aim> {
  const { record, definition, set } = seen;
  if (record !== undefined && !record.isFinished) {
    const aim: Aim = { goal: { ...record, direction: "forward" }, obstacles: [], notes: [] };
    const begun = containerIn(record.after, site.container).image;
    const next = "go back with --undo first";
    if (begun !== image) aim.obstacles.push({ message: `a migration to ${begun} is unfinished`, next });
    if (!isKnownTemplate(definition.template, record))
      aim.obstacles.push({ message: "somebody else has changed the pod template during the migration", next });
    return aim;
  }
  const { template: after, version, obstacles, notes } = await translateSet(site, seen, image);
  const unsound = whyUnsound(seen.members) ?? (await whyOtherMembers(site, seen));
  if (unsound !== undefined) obstacles.push({ message: unsound, next: "repair that first; doctor names the cause" });
  else if (!seen.isSettled || seen.members.some(({ isCurrent }) => !isCurrent))
    obstacles.push({ message: "some pods have an earlier template", next: "finish or undo that rollout first" });
  if (hasRemovingHook(site, seen))
    notes.unshift(`The old pods' stop hook would remove their members. A directory at ${removalNote} prevents that.`);
  const { uid } = set.metadata;
  return {
    goal: { direction: "forward", isFinished: false, uid, before: definition, after, version },
    obstacles,
    notes,
  };
}

export const hasRemovingHook = ({ container }: SetSite, { definition }: SetObservation): boolean =>
  isRemovingHook(containerIn(definition.template, container).lifecycle?.preStop?.exec?.command);

/** @returns with the version that the members run @throws QuorateError E_USAGE, E_MIGRATE */
export async function translateSet(
  site: SetSite,
  seen: SetObservation,
  image: string,
): Promise<Translation & { readonly version: string }> {
  const { container, editor } = site;
  const version = versionOfImage(image);
  if (version === undefined || /\s|bitnami/.test(image))
    throw new QuorateError("E_USAGE", "--image must name etcd's official image, with the whole version in its tag", {
      found: JSON.stringify(image.slice(0, 200)),
      next: "give one such as REGISTRY/etcd:v3.5.30; etcd's release notes name its registries",
    });
  const present = containerIn(seen.definition.template, container);
  if (!isBitnamis(present))
    throw new QuorateError("E_MIGRATE", `the StatefulSet is not of Bitnami's chart: its image is ${present.image}`, {
      next: "change the image in its own definition",
    });
  const running = runningVersion(site, seen);
  if (running === undefined)
    throw new QuorateError("E_MIGRATE", "no member answers, and neither the image nor a log names etcd's version");
  const content = await editor.readContent();
  const path = configurationPath(content);
  const text = await content.readFile(path);
  const flags = text === undefined ? undefined : configurationFlags(text);
  const ofFile = flags && Object.fromEntries(Object.entries(flags).map(([flag, { value }]) => [flag, value]));
  const translation = translate({ set: seen.set, container, content, ofFile, image, version });
  const { obstacles, notes } = translation;
  if (text !== undefined && flags === undefined)
    obstacles.push({ message: `${path} is not one YAML mapping of settings`, next: "correct that file" });
  if (lineOf(version) !== lineOf(running))
    obstacles.unshift({
      message: `the members run etcd ${running}, and ${image} has another minor version`,
      next: `migrate to an image of ${lineOf(running)}, and upgrade afterwards`,
    });
  else if (compareVersions(version, running) < 0) notes.push(`etcd ${version} is older than the present ${running}.`);
  for (const hazard of hazardsOf({ trigger: "patch", running: [running], target: version }))
    if (hazard.needsAuth === true && site.connection.login?.user !== undefined)
      notes.push(`From ${running} to ${version}: ${hazard.text}. So ${hazard.next}.`);
  notes.push(...cronJobNotes(seen.set, await editor.readCronJobs(), present.image));
  notes.push("No pod adds itself to the cluster any more. One with an empty volume crash-loops until it is repaired.");
  return { ...translation, version: running };
}
