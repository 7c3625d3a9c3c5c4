/** The keys from just before a deletion, as the source of a restore. */
import type { Sealer } from "../../adapters/records/ledger.ts";
import { keepHistory, savePossibleValues } from "../../adapters/records/saved-histories.ts";
import { isExposed } from "../../adapters/records/saved-snapshots.ts";
import { adviceWord, byHand, joined, repeating } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { hasClusterFile } from "../../cluster-file/connection.ts";
import type { KeyOrigin, KeySet } from "../../data/keys/key-set.ts";
import { keyArgument, keyText } from "../../data/keys/key-text.ts";
import { commandOn } from "../../data/keys/origin-command.ts";
import { obviousCandidate, type Candidate } from "../../data/undo/candidates.ts";
import type { Deletion } from "../../data/undo/deletion-report.ts";
import { doubtAbout } from "../../data/undo/doubts.ts";
import type { Change, KeyHistory, Subject } from "../../data/undo/history.ts";
import type { MemberPlace } from "../../data/undo/member-wals.ts";
import type { NamespacePlace } from "../../data/undo/namespace-deletions.ts";
import { lossesIn, type Loss } from "../../data/undo/other-losses.ts";
import { openKeys, possibleLines, possibleValues } from "../../data/undo/possible-values.ts";
import { undoingKeys } from "../../data/undo/undoing-keys.ts";
import { demandClient } from "../connect/ask-health.ts";
import { clusterKeys } from "../connect/cluster-keys.ts";
import type { Context } from "../connect/context.ts";
import { dataPlaceOf } from "../connect/discovery/discovered-member.ts";
import { withSnapshotFile } from "../connect/snapshot/snapshot-file.ts";
import type { ReadingChoice } from "../connect/snapshot/source-choice.ts";
import { inTransfer, type JobOptions } from "../run/job.ts";
import type { KeyChoice } from "./key-choice.ts";
import { sealingHistories, withIdentity } from "./save-history.ts";
import { searchDeletions, type FoundDeletions } from "./search-deletions.ts";

/** What is restored. */
export interface Target {
  readonly subject: Subject;
  /** The keys of the subject, if the operator has named each. */
  readonly names?: ReadonlySet<string> | undefined;
  readonly place?: NamespacePlace | undefined;
}

/** @throws QuorateError E_NO_DELETION, E_WHICH_DELETION; like `searchDeletions`; the errors of `work` */
export function withKeysBeforeDeletion<T>(
  context: Context,
  options: ReadingChoice & DeletionChoice & JobOptions & Pick<KeyChoice, "missingOnly">,
  target: Target,
  work: (keys: KeySet, undone: readonly Deletion[]) => Promise<T>,
): Promise<T> {
  const { subject, place } = target;
  const { backup, snapshot, skipHashCheck, onEvent } = options;
  return context.inConnection((connection, world) =>
    sealingHistories(world, async () => {
      await demandClient(connection, world);
      const found = await inTransfer(options, (transfer) =>
        searchDeletions(connection, world, {
          ...transfer,
          subject,
          place,
          backup,
          origin: snapshot === undefined ? undefined : { file: snapshot, skipHashCheck },
          withFile: snapshot === undefined ? undefined : (read) => withSnapshotFile(context, snapshot, options, read),
          withMembers: (read) => withMemberPlaces(context, read),
          onSaved: (path) => void onEvent?.({ type: "history-saved", path }),
        }),
      );
      const candidates = target.names === undefined ? found.candidates : found.candidates.map(ofNamedKeys);
      const chosen = chosenAmong(candidates, options.deletions ?? [], target);
      const undone = chosen.map(({ deletion }) => deletion);
      const deletions = candidates.map(({ deletion }) => deletion);
      if (chosen.some(({ isHidden }) => isHidden))
        throw new QuorateError(
          "E_NAMESPACE",
          "the Namespace is encrypted, so the beginning of its deletion is not seen",
          {
            next: getsSealed(found)
              ? "choose a revision before the deletion with --revision, give --snapshot the file in which quorate has encrypted the history, and --identity the key of a recipient"
              : "choose a revision before the deletion with --revision, and give --snapshot the file in which quorate has saved the history",
          },
        );
      onEvent?.({ type: "deletions-found", deletions, chosen: undone, unread: found.unread });
      if (chosen.length === 0) throw await noChoice(found, target, options.deletions ?? [], world.sealer);
      const possible = possibleValues(chosen);
      if (possible.size > 0) {
        const path = await savePossibleValues(await world.recordsFolder(), possibleLines(possible));
        onEvent?.({ type: "possible-values", path, keys: openKeys(possible, subject.kubernetesRoot) });
      }
      const present = place && (await clusterKeys(connection, world, undefined, place.root));
      const doubt = doubtAbout(chosen, options.missingOnly === true);
      return work(
        { ...undoingKeys(chosen, found.histories, present), locate: locateIn(found.histories, world.sealer), doubt },
        undone,
      );
    }),
  );
}

/** Where the operator names each key, no key without a name can be lacking. */
const ofNamedKeys = (one: Candidate): Candidate => ({ ...one, deletion: { ...one.deletion, mayLackKeys: false } });

/** @returns none unless all that are named were found */
function chosenAmong(candidates: readonly Candidate[], ids: readonly string[], { names }: Target): Candidate[] {
  const named = candidates.filter(({ deletion }) => ids.includes(deletion.id));
  if (ids.length > 0) return ids.every((id) => named.some(({ deletion }) => deletion.id === id)) ? named : [];
  // Named keys may have been deleted at different times.
  const ofEachKey = [...(names ?? [])]
    .map((name) => candidates.filter(({ values }) => values.has(name)))
    .filter((own) => own.length > 0);
  const obvious = (ofEachKey.length > 0 ? ofEachKey : [candidates]).map(obviousCandidate);
  return obvious.includes(undefined) ? [] : candidates.filter((one) => obvious.includes(one));
}

/** Whether this machine cannot read the history of this run once the run has ended. */
const getsSealed = ({ histories }: FoundDeletions): boolean =>
  histories.some(
    ({ source, origin }) =>
      source.kind === "history" && origin !== undefined && "file" in origin && isExposed({ path: origin.file }),
  );

const afterCompaction = byHand`if etcd compacts its history before that, also add \`--identity KEY_FILE\`, the key of a recipient`;

async function noChoice(
  found: FoundDeletions,
  target: Target,
  ids: readonly string[],
  sealer: Sealer | undefined,
): Promise<QuorateError> {
  const { candidates, locked } = found;
  const { subject, place } = target;
  const prefix = textOf(subject.prefix);
  const names = target.names && [...target.names].map(textOf);
  const keys = names?.map((name) => `"${name}"`).join(" or ") ?? `keys that begin with "${prefix}"`;
  const what = place === undefined ? `of ${keys}` : `in the namespace ${place.namespace}`;
  const open = candidates.filter(({ deletion }) => !deletion.isUndone);
  const example = (open[0] ?? candidates[0])?.deletion.id;
  if (example === undefined)
    return noDeletion(found, what, place === undefined ? { prefix, names } : undefined, sealer);
  const absent = ids.find((id) => !candidates.some(({ deletion }) => deletion.id === id));
  const message =
    absent === undefined
      ? `there are ${open.length} deletions ${what}`
      : `there is no deletion ${JSON.stringify(absent)} ${what}`;
  return new QuorateError("E_WHICH_DELETION", message, {
    remedies: [
      repeating`choose one by its ID: run the same command with, for example, \`--deletion ${adviceWord(example)}\``,
      ...(locked.length > 0 ? [joined("; ", withIdentity)] : getsSealed(found) ? [joined("; ", afterCompaction)] : []),
    ],
  });
}

/**
 * The members whose files can be read: those of a cluster file, or the one that was found on this machine.
 * @throws QuorateError E_NEEDS_HOSTS; the errors of opening the hosts
 */
async function withMemberPlaces<T>(
  context: Context,
  work: (members: readonly MemberPlace[]) => Promise<T>,
): Promise<T> {
  const connection = await context.readConnection();
  if (hasClusterFile(connection))
    return context.inWorld({}, (spec, world) =>
      work(spec.members.map((place) => ({ host: world.host(place.name), place }))),
    );
  if (connection.here === undefined)
    throw new QuorateError("E_NEEDS_HOSTS", "that needs a cluster file, or --here on a member's machine");
  const { memberHere, onThisMachine } = await import("../connect/here/search.ts");
  const place = dataPlaceOf((await memberHere(connection.here)).member);
  if (place === undefined) throw new QuorateError("E_NEEDS_HOSTS", "the member's data directory was not found");
  return onThisMachine((host) => work([{ host, place: { ...place, host: { kind: "local" } } }]));
}

const textOf = (key: string): string => keyText(Buffer.from(key, "latin1"));

/**
 * The error for a search that finds no deletion. Where values were lost in another way, it says how they come back.
 * @param keys undefined for a namespace, whose restore overwrites nothing
 */
async function noDeletion(
  { histories, locked }: FoundDeletions,
  what: string,
  keys: { readonly prefix: string; readonly names: readonly string[] | undefined } | undefined,
  sealer: Sealer | undefined,
): Promise<QuorateError> {
  const message = `no source has a deletion ${what} with the values before it`;
  for (const history of histories) {
    const { origin } = history;
    if (keys === undefined || origin === undefined) continue;
    const losses = lossesIn(history);
    const [newest] = losses;
    if (newest === undefined) continue;
    const largest = losses.reduce((most, one) => (one.keys.size > most.keys.size ? one : most));
    const revision = String(largest.first - 1n);
    const lost = keys.names && [...largest.keys].map((key) => keyArgument(Buffer.from(key, "latin1")));
    const choice = [...(lost ?? ["--prefix", keys.prefix]), "--revision", revision];
    const restore = commandOn(await lastingOrigin(origin, history, sealer), "keys", "restore", ...choice);
    return new QuorateError("E_NO_DELETION", message, {
      found: [...new Set([largest, newest])].map(lossText).join("\n"),
      remedies: [
        byHand`to get the values of revision ${revision} back, run ${restore}`,
        ...(locked.length > 0 ? [joined("; ", withIdentity)] : []),
      ],
    });
  }
  const spans = histories.map(
    ({ source, unit, first, last }) =>
      `${source.name}: ${unit === "entry" ? "entries" : "revisions"} ${first} to ${last}`,
  );
  return new QuorateError("E_NO_DELETION", message, {
    found: [...spans, ...locked.map((path) => `${path}: encrypted, and not read`)].join("\n"),
    ...(locked.length > 0 && { remedies: [withIdentity] }),
  });
}

function lossText({ kind, first, keys }: Loss): string {
  const [key = ""] = [...keys].sort();
  const which = keys.size === 1 ? textOf(key) : `${textOf(key)} and ${keys.size - 1} more`;
  const overwritten = keys.size === 1 ? "was overwritten" : "were overwritten";
  return `${which} ${kind === "overwritten" ? overwritten : "ended with a lease"} after revision ${first - 1n}`;
}

export interface DeletionChoice {
  /**
   * Undo a deletion, with the values from just before it: from etcd's history, the archive, the members' WALs and
   * backups. `backup` or `snapshot` then names one more source.
   */
  readonly beforeDeletion?: boolean | undefined;
  /** The IDs of the deletions to undo, from the event "deletions-found". They imply `beforeDeletion`. */
  readonly deletions?: readonly string[] | undefined;
}

/**
 * Where an advised command finds the values of a history.
 * The next search may replace a saved history, so advice names a link to it that stays.
 */
const lastingOrigin = async (
  origin: KeyOrigin,
  { source }: KeyHistory,
  sealer: Sealer | undefined,
): Promise<KeyOrigin> => ("file" in origin && source.kind === "history" ? keepHistory(origin.file, sealer) : origin);

const locateIn =
  (histories: readonly KeyHistory[], sealer: Sealer | undefined): NonNullable<KeySet["locate"]> =>
  async (kv) => {
    const writesIt = ({ value }: Change): boolean =>
      value !== undefined &&
      Buffer.compare(value.kv.key, kv.key) === 0 &&
      Buffer.compare(value.kv.value, kv.value) === 0;
    for (const history of histories) {
      const step = history.steps.find(({ changes }) => changes.some(writesIt));
      if (history.origin !== undefined && step !== undefined)
        return { origin: await lastingOrigin(history.origin, history, sealer), revision: step.position };
    }
    return undefined;
  };
