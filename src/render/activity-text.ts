/** The result of `du --watch`, as text and as JSON. */
import { bytesField, keyText } from "../data/keys/key-text.ts";
import type { Activity, NamedWrites, Writes } from "../data/keys/usage/activity.ts";
import type { TextLayout } from "./error-text.ts";
import { size } from "./size.ts";
import { namedRows } from "./usage-text.ts";
import { wrap } from "./wrap.ts";

export function activityLines(activity: Activity, layout: TextLayout): string[] {
  const { source, seconds, total, prefixes, keys, writers, requests, counted, uncounted } = activity;
  const rate = (amount: number): string => (amount / seconds).toFixed(amount > 0 && amount < 0.1 * seconds ? 3 : 1);
  const row = ({ puts, deletes, bytes }: Writes, name: string): string[] => [
    rate(puts),
    rate(deletes),
    size(Math.round(bytes / seconds)),
    name,
  ];
  const named = (one: NamedWrites): string[] => row(one, textOf(one.resource ?? one.name) || "(no prefix)");
  const table = (headings: readonly string[], rows: readonly string[][]): string[] =>
    rows.length === 0 ? [] : ["", ...namedRows([headings, ...rows], layout)];
  const amounts = ["PUTS/S", "DELETES/S", "SIZE/S"];
  const group = prefixes[0]?.resource === undefined ? "PREFIX" : "KIND";
  const byWriter = writers.map(({ managers, resource, puts }) => [
    rate(puts),
    `${managers.map(textOf).join(" or ") || "(unknown)"}: ${textOf(resource)}`,
  ]);
  const byMethod = requests.map(({ method, count }) => [rate(count), method]);
  const notes = [
    ...(counted.length > 0 ? [`Requests are those to ${counted.join(", ")}, for all keys.`] : []),
    ...(uncounted.length > 0 ? [`The metrics of ${uncounted.join(", ")} gave no count of requests.`] : []),
  ];
  return [
    ...wrap(`${seconds.toFixed(1)} s of ${source}`, layout.width),
    ...table([...amounts, group], [...prefixes.map(named), row(total, "(total)")]),
    ...table([...amounts, "BUSIEST KEYS"], keys.map(named)),
    ...table(["PUTS/S", "WRITER: KIND"], byWriter),
    ...table(["REQUESTS/S", "METHOD"], byMethod),
    "",
    ...wrap(notes.join(" "), layout.width),
  ];
}

const textOf = (name: string | Uint8Array): string => keyText(Buffer.from(name));

export const activityJson = (activity: Activity): object => ({
  ...activity,
  prefixes: activity.prefixes.map(({ name, ...rest }) => ({ ...bytesField("prefix", name), ...rest })),
  keys: activity.keys.map(({ name, ...rest }) => ({ ...bytesField("key", name), ...rest })),
});
