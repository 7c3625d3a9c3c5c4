import { isDeepStrictEqual } from "node:util";
import { backupOf, type BackupSpec } from "./backup-spec.ts";
import type { Connection } from "./connection.ts";
import type { ReleaseSpec } from "./release-spec.ts";
import { usualRelease } from "./resolve/resolve.ts";

/**
 * The backup settings of a connection without a cluster file, also when it has none or they name no vault.
 * @param userState has the default vault of all clusters without a file, so that it is found without a cluster's ID
 */
export function backupOfConnection({ backup, records }: Connection, userState: string): BackupSpec {
  const usual = backupOf({ stateDir: records ?? userState });
  return backup === undefined ? usual : { ...backup, to: backup.to.length > 0 ? backup.to : usual.to };
}

/** The sources of etcd that a connection file has chosen; undefined when it leaves them as they are. */
export const chosenRelease = ({ release }: Connection): ReleaseSpec | undefined =>
  isDeepStrictEqual(release, usualRelease) ? undefined : release;
