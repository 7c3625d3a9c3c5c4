/** `quorate keys history KEY`. */
import type { KeyValue } from "../../adapters/etcd/keys/api.ts";
import { adviceWord, byHand, quorate } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { HistoryEntry } from "../../data/keys/history-entry.ts";
import { keyArgument, parseKey } from "../../data/keys/key-text.ts";
import { storedFormOf } from "../../data/kubernetes/decode/stored-form.ts";
import { objectChanges } from "../../data/kubernetes/field-changes.ts";
import type { ObjectChanges } from "../../data/kubernetes/object-changes.ts";
import { readHistory } from "../../jobs/keys/history.ts";
import { historyJson, historyLines } from "../../render/history-lines.ts";
import { jsonText } from "../../render/printable.ts";
import { hanging, wrap } from "../../render/wrap.ts";
import { clusterOfRun } from "../connection/access.ts";
import type { OnEvent } from "../follow-job.ts";
import { exit, format, type Session } from "../session.ts";
import { contextOf } from "../world.ts";
import type { ObjectOptions } from "./object-options.ts";
import { printEach } from "./output.ts";
import { printSnapshotNotes } from "./snapshot-options.ts";
import { choiceOf, isLiving, type SourceOptions } from "./source.ts";
import { quorateText } from "../../base/errors/instructions.ts";

type HistoryOptions = SourceOptions & Pick<ObjectOptions, "showSecrets">;

export async function run(session: Session, [key = ""]: readonly string[], options: HistoryOptions): Promise<number> {
  const { from, snapshot, skipHashCheck, checkHash } = options;
  if (key === "") throw new QuorateError("E_USAGE", "the key is empty");
  let previous: KeyValue | undefined;
  let changes = 0;
  let leftOut: readonly string[] = [];
  const lineOf = (entry: HistoryEntry): string => {
    const kv = entry.type === "change" ? entry.kv : undefined;
    const fields = previous && kv && changesOf(previous, kv, options);
    if (entry.type === "change") changes += 1;
    if (entry.type === "change" || entry.type === "gone") previous = kv;
    if (session.json) return jsonText({ format, ...historyJson(entry, fields) });
    return historyLines(entry, fields, session.layout).join("\n");
  };
  const source = { ...choiceOf({ name: from, snapshot }), skipHashCheck, quick: checkHash !== true };
  const { width } = session.layout;
  const onEvent: OnEvent = (event) => {
    printSnapshotNotes(session, event);
    if (event.type === "backups-left-out") leftOut = event.backups;
    if (event.type === "backups-unread")
      session.warn(...hanging("! ", `The backups were not all read: ${event.why}`, width));
  };
  await readHistory(contextOf(session, options), { ...source, key: parseKey(key), onEvent }, (history) =>
    printEach(session, history, lineOf),
  );
  if (!isLiving(from) && snapshot === undefined) session.note(...wrap(laterChangesNote(session, key), width));
  const [oldest] = leftOut;
  if (changes === 0) throw noChange(key, leftOut);
  if (oldest !== undefined)
    session.note(...wrap(`The ${notRead(leftOut)}. For more changes, use \`--from ${adviceWord(oldest)}\`.`, width));
  return exit.done;
}

const notRead = (backups: readonly string[]): string =>
  backups.length === 1
    ? `backup ${backups[0]} was not read`
    : `${backups.length} backups from ${backups[0]} to ${backups.at(-1)} were not read`;

function noChange(key: string, leftOut: readonly string[]): QuorateError {
  const message = `none of these revisions has the key ${key}`;
  const [oldest] = leftOut;
  if (oldest === undefined) return new QuorateError("E_NO_KEY", message);
  const read = quorate("keys", "history", keyArgument(parseKey(key)), "--from", oldest);
  return new QuorateError("E_NO_KEY", `${message}, but ${notRead(leftOut)}`, { remedies: [byHand`run ${read}`] });
}

/** A backup location can be read without any cluster, and then no command is known that reaches one. */
function laterChangesNote(session: Session, key: string): string {
  const note = "The cluster may have gone on since then.";
  const cluster = clusterOfRun(session);
  if (cluster === undefined) return note;
  return `${note} ${quorateText(cluster, "keys", "history", key)} reaches the present.`;
}

/** Of a value that is not Kubernetes', nothing is shown. */
function changesOf(before: KeyValue, after: KeyValue, options: HistoryOptions): ObjectChanges | undefined {
  const changes = objectChanges(before.value, after.value, options);
  const { form } = storedFormOf(after.value);
  return changes.fields.length > 0 || form === "protobuf" || form === "encrypted" ? changes : undefined;
}
