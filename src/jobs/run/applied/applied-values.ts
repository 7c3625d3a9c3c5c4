/** Lets a command that hands out endpoints, rights or the file itself take them from the applied file. */
import { openLedger } from "../../../adapters/records/folder-ledger.ts";
import { ifQuorateError } from "../../../base/errors/errors.ts";
import { hasClusterFile } from "../../../cluster-file/connection.ts";
import { sharesRecords } from "../../../cluster-file/local-cluster.ts";
import type { Context } from "../../connect/context.ts";
import { withSharedRecords, type Sharing } from "../share-records.ts";
import type { Reading } from "./applied-context.ts";

/** As `withAppliedFile`, for a command that needs no host. Where none answers at once, this machine's record serves. */
export const withAppliedValues = (given: Context): Promise<Context> => appliedOrGiven(given, { pulls: true });

/** As `withSharedRecords`, whose reading of the hosts also decides which file the context of `work` has. */
export const withCurrentFile = <T>(
  given: Context,
  sharing: Sharing<T>,
  work: (context: Context) => Promise<T>,
): Promise<T> => withSharedRecords(given, sharing, async () => work(await appliedOrGiven(given, { pulls: false })));

async function appliedOrGiven(given: Context, { pulls }: Pick<Reading, "pulls">): Promise<Context> {
  const spec = await given.readSpec();
  if (given.isAppliedFile === true || !hasClusterFile(spec) || !sharesRecords(spec)) return given;
  // The hosts of a cluster that these records have never seen may not exist yet.
  if ((await openLedger(spec.stateDir).formed()) === undefined) return given;
  // Loaded here, since they load the library for YAML.
  const { appliedContext } = await import("./applied-context.ts");
  const { appliedInUseText } = await import("./older-file.ts");
  // Such a command also works on a machine that cannot work on hosts.
  const found = await appliedContext(given, { pulls, isBrief: true }).catch(ifQuorateError);
  if (found === undefined) return given;
  given.options.warn?.(appliedInUseText(spec, found.takenBack));
  return found.context;
}
