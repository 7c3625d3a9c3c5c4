/** What a sandbox must allow `quorate serve` to do. */
import { existsSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { backupOf } from "../../cluster-file/backup-spec.ts";
import { specBehind } from "../../cluster-file/connection.ts";
import type { Environment } from "../../cluster-file/text/document.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { packageFile } from "../../base/files/package-file.ts";
import { clusterFilesAt, readClusterFile } from "../monitor/cluster-files.ts";
import { isTemporary, type Needs } from "../../adapters/schedule/sandbox.ts";
import type { ServeConfig } from "./config.ts";

/**
 * @returns with `records`: a path that belongs to the operator of the clusters
 * @throws QuorateError E_NO_FILE, E_SCHEDULE; QuorateErrors with every problem of a cluster file
 */
export function needsOf({ cwd, monitor, stateDir, port }: ServeConfig, env: Environment): Needs & { records: string } {
  const paths = (monitor.clusters ?? ["cluster.yaml"]).map((path) => resolve(cwd, path));
  const files = paths.flatMap((path) => clusterFilesAt(path, new Set()));
  const connections = files.map((file) => readClusterFile(file, { cwd, env }).connection);
  const specs = connections.flatMap((connection) => specBehind(connection) ?? []);
  const local = specs.flatMap(({ members }) => members.filter(({ host }) => host.kind === "local"));
  // systemd removes a unit's private /tmp when the unit stops, also for the members that outlive it.
  const temporary = local.map(({ paths: own }) => own.data).find(isTemporary);
  if (temporary !== undefined)
    throw new QuorateError("E_SCHEDULE", "local members would lose their directories when the service stops", {
      ...{ expected: "local members outside of /tmp and /var/tmp", found: temporary },
      next: "leave out --install to serve in the foreground, or create the cluster in another directory",
    });
  const records = connections.flatMap((connection) => specBehind(connection)?.stateDir ?? connection.records ?? []);
  const vaults = connections.flatMap((connection) => {
    const spec = specBehind(connection);
    // The default vault of a connection file is in its records.
    return (spec === undefined ? connection.backup : backupOf(spec))?.to ?? [];
  });
  const logins = connections.flatMap(({ login }) => [login?.ca, login?.cert, login?.key].flatMap((file) => file ?? []));
  const folders = [
    ...[stateDir, ...records],
    // Clusters that are added to a folder later have their records there.
    ...paths.filter((path) => !files.includes(path)),
    ...vaults.flatMap((vault) => (vault.kind === "folder" ? [vault.path] : [])),
  ];
  return {
    ...{ port, hasLocalMembers: local.length > 0, records: [...records, ...files].find(existsSync) ?? cwd },
    writable: [...new Set(folders)].filter((folder) => !folders.some((above) => folder.startsWith(`${above}/`))),
    readable: [packageFile(), cwd, ...[process.execPath, ...files, ...logins].map(dirname)],
  };
}
