import { resolve } from "node:path";
import { measureCluster, measureFolder } from "./measure/measure-cluster.ts";
import type { Measurement } from "./measure/measurement.ts";
import { openBareHost } from "../../world/open-hosts.ts";
import type { Context } from "../connect/context.ts";

export interface MeasureOptions {
  /** Measure this folder of this machine instead of the hosts. Without a cluster file, the default is the current one. */
  readonly folder?: string | undefined;
}

/**
 * Measure fdatasync as etcd's log does it and the round trips between the hosts, and propose settings. It needs no
 * running cluster, and leaves nothing behind. What cannot be measured is in `failures`.
 */
export async function measure(context: Context, { folder }: MeasureOptions = {}): Promise<Measurement> {
  const text = folder === undefined ? await context.readText() : undefined;
  if (text !== undefined)
    return context.inWorld({ observing: true }, (spec, world) => measureCluster(spec, world, text));
  // A file that the caller has named must exist.
  if (folder === undefined && context.file !== "cluster.yaml") await context.readSpec();
  const host = openBareHost("this machine", { kind: "local" });
  return measureFolder(host, resolve(context.cwd, folder ?? ".")).finally(() => host.close());
}
