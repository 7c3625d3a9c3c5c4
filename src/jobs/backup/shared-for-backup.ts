/** A backup carries the issued and revoked certificates, so that the loss of all hosts undoes no revocation. */
import { specBehind, type Connection } from "../../cluster-file/connection.js";
import { sharesRecords } from "../../cluster-file/local-cluster.js";
import { platformKeeps } from "../../platforms/of-cluster.js";
import type { Context } from "../connect/context.js";

/** A backup needs no SSH. Where the hosts do not answer, it has what this machine knew before. */
export async function sharedForBackup(context: Context, connection: Connection): Promise<string | undefined> {
  const spec = specBehind(connection);
  if (spec?.tls === undefined || !sharesRecords(spec) || platformKeeps(spec, "certificates")) return undefined;
  const { pullRecordsBriefly } = await import("../../engine/apply/exchange-records.js");
  const needs = { observing: true, connectSeconds: 2, isUnattended: true };
  return context
    .inWorld(needs, async (_spec, world) => {
      await pullRecordsBriefly({ spec, world });
      const read = world.shared?.answering() ?? [];
      for (const { name } of spec.members) if (!read.includes(name)) world.host(name).abandon?.();
      return world.shared?.forBackup();
    })
    .catch((error: unknown) => {
      const why = error instanceof Error ? error.message : String(error);
      context.options.warn?.(`the backup lacks the list of issued and revoked certificates: ${why}`);
      return undefined;
    });
}
