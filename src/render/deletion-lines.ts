/** The deletions that a restore has found, and where the values of the chosen ones come from. */
import { count } from "../base/errors/count.ts";
import type { Deletion, OpenKey } from "../data/undo/deletion-report.ts";
import type { TextLayout } from "./error-text.ts";
import { hanging, wrap } from "./wrap.ts";

export interface DeletionsFound {
  readonly deletions: readonly Deletion[];
  readonly chosen: readonly Deletion[];
  readonly unread: readonly string[];
}

const mostListed = 10;
const mostValues = 3;
const mostNamed = 5;

export function deletionLines({ deletions, chosen, unread }: DeletionsFound, layout: TextLayout): string[] {
  const notes = unread.flatMap((sentence) => hanging("! ", sentence, layout.width));
  const own = chosen.length > 0 ? chosen.flatMap((one) => chosenLines(one, layout)) : listLines(deletions, layout);
  return [...notes, ...own];
}

function listLines(deletions: readonly Deletion[], { style, width, brief }: TextLayout): string[] {
  if (deletions.length === 0) return [];
  const largest = deletions.toSorted((one, other) => other.keys - one.keys).slice(0, mostListed / 2);
  const listed = deletions.filter((one, at) => brief !== true || at < mostListed / 2 || largest.includes(one));
  const shown = deletions.length <= mostListed ? deletions : listed;
  const idWidth = shown.reduce((widest, { id }) => Math.max(widest, id.length), 2);
  const row = (id: string, keys: string): string => `${id.padEnd(idWidth)}  ${keys.padStart(6)}  `;
  const rest = deletions.length - shown.length;
  return [
    style.dim(`${row("ID", "KEYS")}DELETED, THE NEWEST FIRST`),
    ...shown.flatMap((one) => {
      const text = `${keysText(one)}, ${whenText(one)}${one.isUndone ? "; undone since" : ""}`;
      return hanging(row(one.id, String(one.keys)), text, width);
    }),
    ...(rest > 0 ? wrap(`These are the newest and the largest. There are ${rest} more (--verbose).`, width) : []),
    "",
  ];
}

function chosenLines(deletion: Deletion, { width, brief }: TextLayout): string[] {
  const { id, keys, sources, mayBeOld, unconfirmed, missing, rewritten, mayLackKeys, isUndone } = deletion;
  const field = (name: string, text: string): string[] => hanging(`  ${name.padEnd(9)}`, text, width);
  function doubt(name: string, names: readonly string[], why: string): string[] {
    if (names.length === 0) return [];
    return field(name, `${count(names.length, "key")} ${why}: ${namesText(names, brief)}`);
  }
  return [
    `Undo deletion ${id}`,
    ...field("deleted", `${count(keys, "key")} ${whenText(deletion)}: ${keysText(deletion)}`),
    ...field("values", sources.map((source) => `${source.keys} found in ${source.name}`).join(", ") || "none"),
    ...doubt("old?", mayBeOld, "may have had a later value"),
    ...doubt("unsure", unconfirmed, "from a request that etcd may have refused"),
    ...doubt("missing", missing, "whose value no source shows"),
    ...(mayLackKeys ? field("missing?", "more keys may have been deleted, which no source names") : []),
    ...doubt("newer", rewritten, "written again since, whose newer value stays unless you add --overwrite"),
    ...(isUndone ? field("undone", "the keys have had these values again since") : []),
    "",
  ];
}

/** @param path the file that has these values in full */
export function possibleValueLines(keys: readonly OpenKey[], path: string, { width, brief }: TextLayout): string[] {
  const listed = brief === true ? keys.slice(0, mostNamed) : keys;
  const most = brief === true ? mostValues : Infinity;
  const rest = keys.length - listed.length;
  return [
    `The last value of ${count(keys.length, "key")} is not certain`,
    ...listed.flatMap(({ key, values }) => [
      `  ${key}`,
      ...values
        .slice(0, most)
        .flatMap(({ isChosen, shown, bytes, source }) =>
          hanging(
            isChosen ? "    chosen  " : "    saved   ",
            `${shown} (${count(bytes, "byte")} from ${source})`.trim(),
            width,
          ),
        ),
      ...(values.length > most ? [`    and ${values.length - most} more (--verbose)`] : []),
    ]),
    ...(rest > 0 ? [`  and ${rest} more (--verbose)`] : []),
    "  All these values are saved in",
    `  ${path}`,
    "",
  ];
}

/** These lines end an undo, so that one which is incomplete does not read as a success. */
export function shortfallLines(deletions: readonly Deletion[], { width, brief }: TextLayout): string[] {
  const missing = [...new Set(deletions.flatMap((one) => one.missing))];
  const marked = [...new Set(deletions.flatMap((one) => [...one.unconfirmed, ...one.mayBeOld]))];
  const total = deletions.reduce((sum, { keys }) => sum + keys, 0);
  const mayLackKeys = deletions.some((one) => one.mayLackKeys);
  const sentences: string[] = [];
  if (marked.length > 0)
    sentences.push(`Check ${count(marked.length, "key")} whose value is not certain: ${namesText(marked, brief)}`);
  if (missing.length > 0)
    sentences.push(
      `The undo is incomplete. It lacks ${missing.length} of ${count(total, "deleted key")}: ${namesText(missing, brief)}`,
    );
  if (mayLackKeys) sentences.push("More keys may have been deleted, which no source names.");
  if (missing.length > 0 || mayLackKeys) sentences.push("Look for the missing keys in an older backup or snapshot.");
  return sentences.flatMap((sentence) => hanging("! ", sentence, width));
}

function namesText(names: readonly string[], brief: boolean | undefined): string {
  const named = brief === true ? names.slice(0, mostNamed) : names;
  const more = names.length > named.length ? `, and ${names.length - named.length} more (--verbose)` : "";
  return `${named.join(", ")}${more}`;
}

const keysText = ({ firstKey, keys }: Deletion): string => (keys > 1 ? `${firstKey} and ${keys - 1} more` : firstKey);

function whenText({ span, first, last, since }: Deletion): string {
  const time = since === undefined ? "" : ` (${since})`;
  if (span === "between") return `between revisions ${first} and ${last}${time}`;
  const [one, several] = span === "entries" ? ["WAL entry", "WAL entries"] : ["revision", "revisions"];
  return `${first === last ? `at ${one} ${first}` : `in ${several} ${first} to ${last}`}${time}`;
}

export function deletionsJson({ deletions, chosen, unread }: DeletionsFound): object {
  return {
    type: "deletions-found",
    deletions: deletions.map((one) => ({
      ...one,
      first: String(one.first),
      last: String(one.last),
      since: one.since ?? null,
    })),
    chosen: chosen.map(({ id }) => id),
    unread,
  };
}
