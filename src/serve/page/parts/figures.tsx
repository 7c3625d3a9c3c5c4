/** The headline figures of a cluster. Only a figure that is known of every member can look good. */
import type { ComponentChildren, JSX } from "preact";
import { share } from "../../../render/size.ts";
import type { ClusterState, Figure } from "../../web/protocol.ts";
import { bytes, duration } from "../format.ts";
import { t, type Word } from "../words.ts";
import { Bar, when } from "./layout.tsx";
import { diskWords, quorumText, Status, toneOf } from "./status.tsx";

interface Tile {
  /** undefined: unknown. */
  readonly value?: ComponentChildren;
  readonly note?: string | undefined;
  /** Says that members are missing from the value. */
  readonly gap?: string | undefined;
  /** What is wrong with the value. */
  readonly fault?: Word | undefined;
  readonly isGood?: boolean;
  readonly bar?: JSX.Element;
}

export function Figures({ cluster }: { cluster: ClusterState }): JSX.Element {
  const tiles: readonly (readonly [Word, Tile])[] = [
    ["Quorum", quorumTile(cluster)],
    ["Database", databaseTile(cluster)],
    ["Lowest free disk", diskTile(cluster)],
    ["Disk latency", syncTile(cluster)],
    ["Restore-tested backup", backupTile(cluster)],
  ];
  return (
    <dl class="figures">
      {tiles.map(([title, { value, note, gap, fault, isGood, bar }]) => (
        <div class={fault ? toneOf(fault) : isGood ? "good" : "dim"}>
          <dt>{t(title)}</dt>
          <dd class={value === undefined ? "value dim" : "value"}>{value ?? t("unknown")}</dd>
          {bar && <dd>{bar}</dd>}
          {fault && (
            <dd>
              <Status is={fault} />
            </dd>
          )}
          {note && <dd class="dim">{note}</dd>}
          {gap && <dd class="dim">{gap}</dd>}
        </div>
      ))}
    </dl>
  );
}

function quorumTile({ quorum, health }: ClusterState): Tile {
  if (quorum === undefined || health === "unknown") return {};
  const { live, answering = live, voters, spare } = quorum;
  const note = quorumText(quorum);
  if (spare < 0) return { value: `${answering} / ${voters}`, note, fault: "no quorum" };
  return { value: `${live} / ${voters}`, note, fault: live < voters ? "degraded" : undefined, isGood: true };
}

/** Names the member, and says when the figure of another one is missing. */
function ofMembers({ member, known, level }: Figure, { members }: ClusterState, detail?: string): Tile {
  const isWhole = known === members.length;
  return {
    note: detail === undefined ? member : `${detail} · ${member}`,
    gap: isWhole ? undefined : t("{0} of {1} members known", known, members.length),
    isGood: isWhole && level === "ok",
  };
}

function databaseTile(cluster: ClusterState): Tile {
  const database = cluster.figures?.database;
  const alarm = cluster.alarms?.some(({ kind }) => kind === "NOSPACE") ? "rejects writes" : undefined;
  if (database === undefined) {
    const sizes = cluster.members.flatMap(({ dbBytes }) => dbBytes ?? []);
    const withoutQuota = sizes.length > 0 && { value: bytes(Math.max(...sizes)), note: t("The quota is not known.") };
    return { ...withoutQuota, fault: alarm };
  }
  const { bytes: used, quotaBytes, level } = database;
  return {
    ...ofMembers(database, cluster, t("{0} of {1}", share(used, quotaBytes), bytes(quotaBytes) ?? "")),
    value: bytes(used),
    bar: <Bar part={used} whole={quotaBytes} />,
    fault: alarm ?? (level === "ok" ? undefined : "near the quota"),
  };
}

function diskTile(cluster: ClusterState): Tile {
  const disk = cluster.figures?.disk;
  if (disk === undefined) return { note: cluster.withoutHosts && t("Needs a cluster file.") };
  const fault = disk.state === "enough" ? undefined : diskWords[disk.state];
  return { ...ofMembers(disk, cluster), value: bytes(disk.freeBytes), fault };
}

const syncWords = { ok: undefined, warning: "slow", critical: "very slow" } as const;

function syncTile(cluster: ClusterState): Tile {
  const sync = cluster.figures?.sync;
  if (sync === undefined) return { note: t("No recent fsync was measured.") };
  return {
    ...ofMembers(sync, cluster, "fsync p99"),
    value: `≤ ${duration(sync.fsyncMs)}`,
    fault: syncWords[sync.level],
  };
}

function backupTile({ backups, observed }: ClusterState): Tile {
  const { stale, error } = observed.backups;
  const isRead = !stale && error === undefined;
  const age = when(backups?.latestProven?.at, "short");
  const everyMs = backups?.everyMs;
  const schedule = everyMs === undefined ? t("No backups are scheduled.") : t("Interval: {0}", duration(everyMs));
  return {
    value: age ?? (isRead ? t("none known") : undefined),
    note: isRead ? schedule : error && t("A backup location cannot be read."),
    fault: backups?.overdue ? "overdue" : undefined,
    isGood: isRead && age !== undefined && everyMs !== undefined,
  };
}
