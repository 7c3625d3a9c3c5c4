/** All clusters, those in trouble first. */
import { useState } from "preact/hooks";
import type { FleetRow } from "../../web/protocol.ts";
import { ifKnown } from "../format.ts";
import { Facts, when } from "../parts/layout.tsx";
import { clusterHealthOf, driftStatus, quorumText, Status } from "../parts/status.tsx";
import { linkTo } from "../route.ts";
import { t } from "../words.ts";

const healths = ["down", "degraded", "unknown", "healthy"] as const;
const mostCards = 120;

export const worstFirst = (rows: readonly FleetRow[]): FleetRow[] =>
  rows.toSorted((a, b) => healths.indexOf(a.health) - healths.indexOf(b.health) || b.alerts - a.alerts);

export function Fleet({ rows }: { rows: readonly FleetRow[] }) {
  const [filter, setFilter] = useState("");
  const found = worstFirst(rows.filter(({ id }) => id.toLowerCase().includes(filter.toLowerCase())));
  const counts = healths.map((health) => [health, rows.filter((row) => row.health === health).length] as const);
  return (
    <>
      <div class="row">
        <h1>{t("Clusters")}</h1>
        {counts.map(
          ([health, count]) =>
            count > 0 && (
              <span>
                <Status is={health} /> {count}
              </span>
            ),
        )}
        <input
          class="end"
          type="search"
          aria-label={t("Filter")}
          placeholder={t("Filter")}
          onInput={(event) => setFilter(event.currentTarget.value)}
        />
      </div>
      <div class="grid fleet">{found.slice(0, mostCards).map(card)}</div>
      {found.length === 0 && filter !== "" && <p role="status">{t("No cluster has “{0}” in its name.", filter)}</p>}
      {found.length > mostCards && <p>{t("{0} more; use the filter.", found.length - mostCards)}</p>}
    </>
  );
}

const card = (row: FleetRow) => (
  <section class="card" key={row.id}>
    <div class="row">
      <h2>
        <a href={linkTo(row.id)}>{row.id}</a>
      </h2>
      <span class="end">
        <Status is={clusterHealthOf(row)} />
      </span>
    </div>
    <Facts
      of={{
        Alerts: row.alerts === 0 ? t("none") : <b class="warn">▲ {row.alerts}</b>,
        Quorum: ifKnown(row.quorum, quorumText),
        Leader: row.leader,
        Version: row.versions.join(", ") || undefined,
        ...(row.withoutHosts !== true && { Drift: ifKnown(row.drifted, driftStatus) }),
        "Restore-tested backup": when(row.provenBackupAt) ?? t("none known"),
      }}
    />
  </section>
);
