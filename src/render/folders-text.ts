/** The data folders that a restore has written, as text and as JSON. */
import { lineOf } from "../base/versions/versions.ts";
import type { RestoredFolders } from "../jobs/restore/to-dir/restored-folders.ts";
import { coordinationLines } from "./coordination-text.ts";
import type { TextLayout } from "./error-text.ts";
import { titledTable } from "./table.ts";
import { fitted } from "./wrap.ts";

export function foldersLines(restored: RestoredFolders, layout: TextLayout): string[] {
  const { source, revision, bumpedTo, clusterId, clusterVersion, v2Keys } = restored;
  const rows = restored.members.map(({ name, id, peerUrls, folder }) => ({
    MEMBER: name,
    ID: id,
    "PEER URLS": peerUrls.join(","),
    DIRECTORY: folder,
  }));
  const etcd = clusterVersion === undefined ? "etcd" : `etcd ${lineOf(clusterVersion)}`;
  const head = [
    `Restored revision ${revision} of ${source}.`,
    `Cluster ${clusterId} continues at revision ${bumpedTo}${bumpedTo === revision ? ", without a bump" : ""}.`,
    ...(restored.missing === undefined ? [] : [`! ${restored.missing}.`]),
  ];
  const next = [
    "1. If this replaces a cluster, stop every member of that one.",
    "2. Make each directory its member's --data-dir, owned by etcd's user.",
    `3. Start ${etcd} on all of them, with these names and peer URLs.`,
    ...(v2Keys === 0 ? [] : ["   Add --enable-v2, since the directories have keys of the v2 API."]),
  ];
  return [
    ...fitted(head, layout.width),
    ...(restored.coordination === undefined ? [] : coordinationLines(restored.coordination, layout.width)),
    "",
    ...titledTable(rows, layout, ["PEER URLS", "DIRECTORY"]),
    "",
    ...fitted(next, layout.width),
  ];
}

export const foldersJson = (restored: RestoredFolders): object => ({
  ...restored,
  revision: String(restored.revision),
  bumpedTo: String(restored.bumpedTo),
  clusterVersion: restored.clusterVersion ?? null,
});
