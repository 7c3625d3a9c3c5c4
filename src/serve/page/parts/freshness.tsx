import type { ClusterState, Source } from "../../web/protocol.ts";
import { relative } from "../format.ts";
import { t, type Word } from "../words.ts";
import { Notice } from "./status.tsx";

export const sourceNames = {
  api: "Members",
  hosts: "Hosts",
  hashes: "Data hashes",
  backups: "Backup locations",
} as const;

/** Without hosts, their turn still reads the advice and the certificates. */
export const sourceName = ({ withoutHosts }: ClusterState, source: Source): Word =>
  source === "hosts" && withoutHosts !== undefined ? "Advice and certificates" : sourceNames[source];

/** How old the values of a view are; a warning when they are too old, or could not be read. */
export function Freshness({ cluster, source }: { cluster: ClusterState; source: Source }) {
  const { at, stale, error } = cluster.observed[source];
  const age = `${t(sourceName(cluster, source))}: ${at === undefined ? t("not observed yet") : t("observed {0}", relative(at))}`;
  if (error === undefined && (!stale || at === undefined)) return <p class="dim">{age}</p>;
  return <Notice is="warning" message={error === undefined ? age : `${age}; ${error}`} />;
}
