/** The databases against their quota, and what fills them. */
import { html } from "hono/html";
import { count } from "../../base/errors/count.ts";
import type { NamedAmountEvidence, UsageEvidence } from "../../engine/diagnosis/evidence/api-evidence.ts";
import type { ClusterEvidence, MemberEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import type { ChartSeries } from "../chart-data.ts";
import { share, size } from "../size.ts";
import { card, chart, remark, table, type Content, type Markup } from "./markup.ts";
import { statusOf } from "./members.ts";

const mostRows = 12;

const fileBytes = (member: MemberEvidence): number | undefined =>
  statusOf(member)?.databaseBytes ?? member.data?.databaseBytes;

export function quotaCard({ members }: ClusterEvidence): Content {
  const measured = members.filter((member) => fileBytes(member) !== undefined);
  if (measured.length === 0) return undefined;
  const measures: Readonly<Record<string, (member: MemberEvidence) => number | undefined>> = {
    File: fileBytes,
    "In use": (member) => statusOf(member)?.inUseBytes,
    Quota: (member) => statusOf(member)?.quotaBytes,
  };
  const series = Object.entries(measures).map(([name, measure], colour): ChartSeries => {
    const values = measured.map((member) => measure(member) ?? null);
    return { name, values, look: name === "Quota" ? "limit" : "bars", colour };
  });
  const columns = Object.entries(measures).map(([name, measure]) => {
    return [name, (member: MemberEvidence) => sizeText(measure(member))] as const;
  });
  const names = measured.map(({ name }) => name);
  return card(
    "Size against the quota",
    html`<div class="grid">
      ${chart("Database", "by member", { unit: "bytes", x: { names }, series })}
      ${table<MemberEvidence>(measured, { Member: ({ name }) => name, ...Object.fromEntries(columns) })}
    </div>`,
  );
}

const sizeText = (bytes: number | undefined): string | undefined => (bytes === undefined ? undefined : size(bytes));

export function prefixesCard({ usage }: ClusterEvidence): Content {
  if (usage === undefined) return undefined;
  const { total, isWhole, prefixes, largest, mostRewritten } = usage;
  const bound = isWhole ? "" : " Not all keys were read, so these are lower bounds.";
  return card(
    "Sizes by prefix",
    remark(`${count(total.keys, "key")} with ${size(total.bytes)}, without their history.${bound}`),
    amounts("Prefix", prefixes, usage),
    amounts("Largest keys", largest.slice(0, 3), usage),
    amounts("Most rewritten keys", mostRewritten.slice(0, 3), usage),
  );
}

function amounts(heading: string, rows: readonly NamedAmountEvidence[], { total }: UsageEvidence): Content {
  if (rows.length === 0) return undefined;
  return table<NamedAmountEvidence>(rows.slice(0, mostRows), {
    [heading]: ({ name }) => html`<code>${name}</code>`,
    Keys: ({ keys }) => String(keys),
    Writes: ({ writes }) => String(writes),
    Size: ({ bytes }) => size(bytes),
    ...(total.storedBytes !== undefined && { "With history": ({ storedBytes }) => sizeText(storedBytes) }),
    Share: ({ bytes }) => shareBar(bytes, total.bytes),
  });
}

const shareBar = (part: number, whole: number): Markup =>
  html`<span class="share">
    <svg class="bar" aria-hidden="true"><rect width="${(100 * part) / (whole || 1)}%" height="100%"></rect></svg>
    ${share(part, whole)}
  </span>`;
