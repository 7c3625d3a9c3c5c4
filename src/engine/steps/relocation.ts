/**
 * What happens between a member's stop and its start when its data moves or gets another owner. The unit is held all
 * that time (held-unit.ts), and the write that records the verified copy decides where the data is. Before it, a later
 * run discards the copy. After it, a later run finishes the move, whatever the cluster file says by then.
 */
import { join, relative } from "node:path";
import { markerPath } from "../../adapters/host/host.ts";
import type { HostAction, OwnedPath, Owner, Reachable } from "../../adapters/host/host.ts";
import { byHand, onlyIf, quorate, repeating } from "../../base/errors/advice.ts";
import { invariant, QuorateError } from "../../base/errors/errors.ts";
import { memberNamed } from "../../cluster-file/spec.ts";
import { isWithin, movingParts, snapOf, walOf, type DataLayout, type DataPart } from "../observe/data-layout.ts";
import { withMember, type Facts } from "../observe/facts.ts";
import { heldUnit, releasedUnit, type KeptDirectory, type MoveRecord } from "../observe/held-unit.ts";
import { mountsOf } from "../observe/marked-disks.ts";
import { markerText, readMarker, type MemberMarker } from "../observe/member-marker.ts";
import type { UnitFile } from "./install-unit.ts";
import { putText } from "./put-text.ts";
import type { StepContext } from "./step.ts";

export interface Relocation {
  /** Equal to `to` when only the owner changes. */
  readonly from: DataLayout;
  readonly to: DataLayout;
  readonly kept: readonly KeptDirectory[];
  /** The move that an interrupted run has left. */
  readonly unfinished?: MoveRecord | undefined;
  /** The member's data directories, as they are afterwards. */
  readonly directories: readonly OwnedPath[];
  /** Who gets the data and the keys; absent where etcd runs as the user who logs in. */
  readonly account?: (Owner & { readonly isNew: boolean; readonly certificates?: string | undefined }) | undefined;
}

/** What a step must have to relocate its member. */
export interface Relocating {
  readonly member: string;
  readonly file: UnitFile;
  readonly relocation: Relocation;
}

/** The directories with old data that the step leaves on the host, by their final names. */
export const keptBy = ({ kept, unfinished }: Relocation): string[] =>
  [...(unfinished?.phase === "copied" ? unfinished.kept : []), ...kept].map(({ path, to }) => to ?? path);

/** In words, beginning with a verb. */
export function relocationText(relocation: Relocation): string {
  const { from, to, unfinished, account } = relocation;
  const kept = keptBy(relocation);
  const isWalApart = (from.walDir ?? to.walDir) !== undefined && walOf(from) !== walOf(to);
  const moves = [
    ...(from.data === to.data ? [] : [`its data from ${from.data} to ${to.data}`]),
    ...(isWalApart ? [`its WAL from ${walOf(from)} to ${walOf(to)}`] : []),
  ];
  const clauses = [
    ...(unfinished?.phase === "copied" ? ["put in place what an interrupted run has copied"] : []),
    ...(unfinished?.phase === "copying" ? ["clear what an interrupted run has left"] : []),
    ...(moves.length === 0 ? [] : [`move ${moves.join(" and ")}`]),
    ...(account?.isNew === true ? [`change the owner of its files to ${account.owner}`] : []),
    ...(kept.length === 0 ? [] : [`keep the old files in ${kept.join(" and ")}`]),
  ];
  return clauses.join(", ");
}

export function relocated(member: string, relocation: Relocation, now: Facts): Facts {
  const directories = { ...now.members[member]?.directories };
  for (const { path, mode, owner, group } of relocation.directories) directories[path] = `${mode} ${owner}:${group}`;
  const settled = { move: undefined, otherOwner: undefined, markedElsewhere: undefined };
  return withMember(now, member, { ...settled, directories });
}

/**
 * Leaves the member stopped, with its files ready for the new unit, which the caller installs.
 * @param stop stops the member
 * @param resume starts it again on its old directories if the copy fails; empty for a member that did not run
 */
export async function relocate(
  step: Relocating,
  context: StepContext,
  { stop, resume }: Record<"stop" | "resume", readonly HostAction[]>,
): Promise<void> {
  const { member, file, relocation } = step;
  const { from, to, kept, unfinished, account, directories } = relocation;
  const host = context.world.host(member);
  const observed = context.hostOf(member);
  if (observed?.reach === "unreachable") throw observed.error;
  const present = observed?.texts[file.path];
  invariant(observed !== undefined && present !== undefined, `the unit of ${member} was not observed`);
  const writeUnit = (text: string): HostAction[] => [putText({ ...file, text }), { do: "reload-units" }];

  let marker = readMarker(observed.marker);
  if (unfinished?.phase === "copied") marker = await finish(unfinished, marker, step, context);
  else if (unfinished !== undefined) await discard(unfinished, member, context);

  // Each act ends with a sync of what it has written, so the unit is on the disk before the next one begins.
  const record: MoveRecord = { phase: "copying", from, to, kept };
  const user: HostAction[] =
    account === undefined ? [] : [{ do: "make-user", name: account.owner, group: account.group, home: to.data }];
  await host.act([...user, ...writeUnit(heldUnit(present, record))]);
  try {
    const copies = movingParts(from, to).map((part): HostAction => ({
      do: "stage-copy",
      path: part.from,
      to: part.to,
    }));
    await host.act([...stop, ...copies]);
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error;
    await discard(record, member, context);
    const failure = await failureOf(host.act([...writeUnit(releasedUnit(present)), ...resume]));
    const started = resume.length > 0 && failure === undefined ? `, and ${member} was told to start on it again` : "";
    throw new QuorateError(error.code, `${error.message}. The data is still in ${from.data}${started}`, error.details);
  }

  await host.act([putText({ ...file, text: heldUnit(file.text, { ...record, phase: "copied" }) })]);
  await finish(record, marker && withDisks(marker, member, observed, context), step, context);
  await host.act([
    ...(account === undefined ? [] : givingTo(account, to)),
    ...directories.map((directory): HostAction => ({ do: "make-directory", ...directory })),
  ]);
}

type Marker = Omit<MemberMarker, "member"> | undefined;

const withDisks = (marker: NonNullable<Marker>, member: string, host: Reachable, { spec }: StepContext): Marker => ({
  ...marker,
  ...mountsOf(memberNamed(spec, member), host),
});

/** Puts the verified copy in place, and takes the old directories out of use. @returns the marker that it wrote */
async function finish(record: MoveRecord, marker: Marker, step: Relocating, context: StepContext): Promise<Marker> {
  const { member, file } = step;
  const host = context.world.host(member);
  const parts = movingParts(record.from, record.to);
  for (const part of parts) {
    const failure = await failureOf(host.act([{ do: "publish-copy", path: part.to }]));
    if (failure !== undefined) throw withWaysOut(failure, member, part, record);
  }

  const isCopy = snapOf(record.from) !== snapOf(record.to);
  const [ofData] = step.relocation.directories;
  if (isCopy && ofData !== undefined)
    await host.act([{ do: "make-directory", ...ofData, path: join(record.to.data, "member") }]);

  // A sick disk must not stop the move away from it. The marker guards what could not be renamed.
  const outdated = (marker?.outdated ?? []).filter((path) => parts.every(({ to }) => !isWithin(to, path)));
  for (const { path, to } of record.kept) {
    const failure = to === undefined ? undefined : await failureOf(host.act([{ do: "move-aside", path, to }]));
    if (failure !== undefined) context.warn(`the old files keep their name ${path}: ${failure.message}`);
    if (to === undefined || failure !== undefined) outdated.push(path);
  }
  if (marker === undefined) return undefined;
  // A cluster of one knows its directory by the time of its creation, which no copy has.
  const updated = {
    ...marker,
    history: marker.history && isCopy ? { ...marker.history, madeAt: undefined } : marker.history,
    outdated: outdated.length === 0 ? undefined : [...new Set(outdated)],
  };
  const path = markerPath(memberNamed(context.spec, member).paths.state);
  await host.act([putText({ ...file, path, mode: "0644", text: markerText({ member, ...updated }) })]);
  return updated;
}

/** The unit has been held since before the copy, so the old files are still the member's newest. */
function withWaysOut(
  failure: QuorateError,
  member: string,
  { from, to }: DataPart,
  { kept }: MoveRecord,
): QuorateError {
  if (failure.code !== "E_HOST_COMMAND") return failure;
  const old = kept.find(({ path }) => isWithin(from, path));
  const renamed = old?.to === undefined ? "" : ` (or else of ${join(old.to, relative(old.path, from))})`;
  const remedies = [
    repeating`mount the disk of ${to}, or give it a new one and copy the files of ${from}${renamed} there; then run the same command again`,
    onlyIf(
      "these files are gone too, and the others have a quorum",
      byHand`run ${quorate("up", "--replace-data", member)}`,
    ),
  ];
  return new QuorateError(failure.code, failure.message, { ...failure.details, next: undefined, remedies });
}

/** The copy counts for nothing, and its disk may be the cause of the failure. So what cannot be removed is only named. */
async function discard({ from, to }: MoveRecord, member: string, { world, warn }: StepContext): Promise<void> {
  for (const { to: path } of movingParts(from, to)) {
    const failure = await failureOf(world.host(member).act([{ do: "discard-copy", path }]));
    if (failure !== undefined) warn(`a part of a copy may be left in ${join(path, ".quorate")}: ${failure.message}`);
  }
}

function givingTo({ owner, group, certificates }: NonNullable<Relocation["account"]>, to: DataLayout): HostAction[] {
  const user = `${owner}:${group}`;
  const paths = to.walDir === undefined ? [to.data] : [to.data, to.walDir];
  return [
    ...paths.map((path): HostAction => ({ do: "own-data", path, user })),
    ...(certificates === undefined ? [] : [{ do: "own-sets", path: certificates, owner, group } as const]),
  ];
}

async function failureOf(work: Promise<void>): Promise<QuorateError | undefined> {
  try {
    await work;
    return undefined;
  } catch (error) {
    if (error instanceof QuorateError) return error;
    throw error;
  }
}
