/** The result of `du`, as text and as JSON. */
import { bytesField, keyText } from "../data/keys/key-text.ts";
import type { Amounts, NamedAmounts, Usage } from "../data/keys/usage/usage.ts";
import type { TextLayout } from "./error-text.ts";
import { size } from "./size.ts";
import { wrap } from "./wrap.ts";

type Row = readonly [amounts: Amounts, name: string];

const cells: Readonly<Record<string, (amounts: Amounts) => string>> = {
  STORED: ({ storedBytes = 0 }) => size(storedBytes),
  REVISIONS: ({ revisions = 0 }) => String(revisions),
  SIZE: ({ bytes }) => size(bytes),
  KEYS: ({ keys }) => String(keys),
  WRITES: ({ writes }) => String(writes),
};

const withoutHistory =
  "SIZE leaves out old revisions, which also fill the database. To count them, give a snapshot to --snapshot.";

export function usageLines(usage: Usage, layout: TextLayout): string[] {
  const { total, others } = usage;
  const history = total.revisions === undefined ? [] : ["STORED", "REVISIONS"];
  const prefixes = usage.prefixes.map((one): Row => [
    one,
    keyText(one.resource === undefined ? one.name : Buffer.from(one.resource)) || "(no prefix)",
  ]);
  const title = usage.prefixes[0]?.resource === undefined ? "PREFIX" : "KIND";
  if (others.prefixes > 0) prefixes.push([others, `(${others.prefixes} more)`]);
  const keyLines = (title: string, keys: readonly NamedAmounts[]): string[] =>
    keys.length === 0 ? [] : ["", ...columnLines([...history, "SIZE", "WRITES"], title, keys.map(keyRow), layout)];
  return [
    ...wrap(`Revision ${usage.revision} of ${usage.source}`, layout.width),
    "",
    ...columnLines([...history, "SIZE", "KEYS", "WRITES"], title, [...prefixes, [total, "(total)"]], layout),
    ...keyLines("LARGEST KEYS", usage.largest),
    ...keyLines("MOST REWRITTEN KEYS", usage.mostRewritten),
    ...(history.length === 0 ? ["", ...wrap(withoutHistory, layout.width)] : []),
  ];
}

const keyRow = (key: NamedAmounts): Row => [key, `${keyText(key.name)}${key.keys === 0 ? " (deleted)" : ""}`];

function columnLines(headings: readonly string[], title: string, rows: readonly Row[], layout: TextLayout): string[] {
  const texts = rows.map(([amounts, name]) => [...headings.map((heading) => cells[heading]?.(amounts) ?? ""), name]);
  return namedRows([[...headings, title], ...texts], layout);
}

/** Amounts below headings. The name comes last and stays whole, since it is copied into other commands. */
export function namedRows(rows: readonly (readonly string[])[], layout: TextLayout): string[] {
  const widths = (rows[0] ?? [])
    .slice(0, -1)
    .map((_, at) => rows.reduce((widest, row) => Math.max(widest, row[at]?.length ?? 0), 0));
  const [heading = "", ...lines] = rows.map((row) => row.map((text, at) => text.padStart(widths[at] ?? 0)).join("  "));
  return [layout.style.dim(heading), ...lines];
}

export const usageJson = ({ source, revision, total, prefixes, others, largest, mostRewritten }: Usage): object => ({
  source,
  revision: String(revision),
  total: amountsJson(total),
  prefixes: prefixes.map((one) => ({ ...bytesField("prefix", one.name), resource: one.resource, ...amountsJson(one) })),
  others: { prefixes: others.prefixes, ...amountsJson(others) },
  largest: largest.map(keyJson),
  mostRewritten: mostRewritten.map(keyJson),
});

const keyJson = (key: NamedAmounts): object => ({ ...bytesField("key", key.name), ...amountsJson(key) });

const amountsJson = ({ keys, bytes, writes, revisions, storedBytes }: Amounts): object => ({
  keys,
  bytes,
  writes,
  revisions: revisions ?? null,
  storedBytes: storedBytes ?? null,
});
