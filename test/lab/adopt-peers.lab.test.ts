/** Layouts that concern the members' peers. The first cluster is also upgraded. */
import { adoptLayout } from "./adopt-each.ts";
import type { Row } from "./by-row.ts";
import { rows, withPeers } from "./rows.ts";

/** @returns a layout with the variations of `layout` and of the row with this title */
function withRow(layout: Row, title: string): Row {
  const row = rows[title];
  if (row === undefined) throw new Error(`there is no row "${title}"`);
  const joined = (key: "saidBy" | "flags" | "service"): string[] => [...(layout[key] ?? []), ...(row[key] ?? [])];
  return { ...layout, ...row, saidBy: joined("saidBy"), flags: joined("flags"), service: joined("service") };
}

for (const [index, titles] of withPeers.entries())
  adoptLayout(titles.join("; "), titles.reduce(withRow, { saidBy: [] }), { isUpgraded: index === 0 });
