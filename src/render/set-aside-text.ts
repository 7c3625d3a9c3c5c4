/** What is only in the data that a repair moves aside, as text. */
import type { LoggedRequest } from "../adapters/etcd/wal/requests.ts";
import type { SetAside } from "../engine/copies/set-aside.ts";
import { hanging } from "./wrap.ts";

const mostShown = 20;

export const setAsideLines = (setAside: readonly SetAside[], width: number): string[] => [
  "Data that is moved aside:",
  ...setAside.flatMap((one) => hanging("  - ", `${one.name}: ${sentencesOn(one).join("\n")}`, width)),
];

function sentencesOn(one: SetAside): string[] {
  const { loss, logged, doubt } = one;
  if (loss === "nothing") return ["No acknowledged write is only in it."];
  return [
    ...inDatabase(one),
    ...(logged.length === 0 ? [] : ["Only its WAL has these writes, which may have been acknowledged:"]),
    ...entryLines(logged),
    ...(doubt === "unread"
      ? ["A part of it was not read or compared, so it may have writes that are not listed."]
      : []),
    ...(doubt === "differs" ? ["It has values that the others do not have; which ones is not known."] : []),
    ...aboutMajority(one),
  ];
}

function inDatabase({ revisions, stored }: SetAside): string[] {
  if (revisions === undefined) return [];
  const changes = stored.map(
    ({ revision, deleted, key }) => `revision ${revision}: ${deleted ? "delete" : "put"} ${JSON.stringify(key)}`,
  );
  const range = `Only its database has the revisions after ${revisions[0]}, up to ${revisions[1]}.`;
  return changes.length === 0 ? [range] : [`${range} The last:`, ...changes.slice(-mostShown)];
}

function aboutMajority({ name, dependent }: SetAside): string[] {
  if (dependent === undefined) return [];
  const why =
    dependent.length === 0
      ? "their WALs could not be read, so one may have copied the other's database"
      : `${dependent.join(", ")} only received a copy of another member's database`;
  return [`The values of ${name} may be the right ones, although the others agree: ${why}.`];
}

export function entryLines(entries: readonly LoggedRequest[]): string[] {
  const shown = entries
    .slice(0, mostShown)
    .map(({ index, what, keys }) => [`entry ${index}:`, what, ...keys.map((key) => JSON.stringify(key))].join(" "));
  return entries.length > mostShown ? [...shown, `and ${entries.length - mostShown} more, which --json lists`] : shown;
}
