/**
 * A backup carries the issued and revoked certificates, so that the loss of all hosts undoes no revocation.
 * The same reading shows whether this machine's cluster file is older than the applied one.
 */
import { ifQuorateError, QuorateError } from "../../base/errors/errors.ts";
import { specBehind, type Connection } from "../../cluster-file/connection.ts";
import { sharesRecords } from "../../cluster-file/local-cluster.ts";
import { platformKeeps } from "../../platforms/of-cluster.ts";
import type { HostSite } from "../../world/upkeep-world.ts";
import type { Context } from "../connect/context.ts";
import { caChangeError, warnOfCaChange } from "../run/missed-ca-change.ts";
import type { AppliedForBackup } from "./applied-for-backup.ts";

/** A backup needs no SSH. Where the hosts do not answer, `use` gets what this machine knew before. */
async function withRecordsOfHosts<T>(
  context: Context,
  connection: Connection,
  use: (site: HostSite) => Promise<T>,
): Promise<T | undefined> {
  const spec = specBehind(connection);
  if (spec === undefined || !sharesRecords(spec)) return undefined;
  const { briefly, pullOrAbandon } = await import("../run/applied/applied-context.ts");
  return context.inWorld(briefly, async (_spec, world) => {
    await pullOrAbandon({ spec, world });
    return use({ spec, world });
  });
}

export interface SharedForBackup extends AppliedForBackup {
  /** What the backup carries; absent where quorate keeps no certificates. */
  readonly line?: string | undefined;
}

/** Never rejects. */
export async function sharedForBackup(context: Context, connection: Connection): Promise<SharedForBackup> {
  async function read(site: HostSite): Promise<SharedForBackup> {
    const { spec, world } = site;
    const { appliedForBackup } = await import("./applied-for-backup.ts");
    const applied = await appliedForBackup(context, site);
    if (spec.tls === undefined || platformKeeps(spec, "certificates")) return applied;
    warnOfCaChange(site);
    return { ...applied, line: await world.shared?.forBackup() };
  }
  try {
    return (await withRecordsOfHosts(context, connection, read)) ?? {};
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    context.options.warn?.(`the backup lacks the shared records, with the issued and revoked certificates: ${why}`);
    return {};
  }
}

/** Only the hosts can tell that the members refuse this machine because somebody has changed the CA. */
export async function explainByHosts(failure: unknown, context: Context, connection: Connection): Promise<unknown> {
  const mayBeCa = failure instanceof QuorateError && ["E_NOT_SERVING", "E_CERT_REFUSED"].includes(failure.code);
  if (!mayBeCa) return failure;
  const change = await withRecordsOfHosts(context, connection, async ({ world }) =>
    world.shared?.missedCaChange(),
  ).catch(ifQuorateError);
  return change === undefined ? failure : caChangeError(change);
}
