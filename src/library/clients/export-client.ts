import { resolve } from "node:path";
import { demandNotKept } from "../../platforms/of-cluster.js";
import type { ClientExport, ExportChoice, ExportedClient } from "../../use-cases/export/clients/client-request.js";
import { forgetExports } from "../../use-cases/export/clients/record-export.js";
import type { Context } from "../context.js";

/** Write the settings of a program that uses the cluster, and a client certificate of its own. etcd is not changed. */
export async function exportClient(context: Context, request: ClientExport): Promise<ExportedClient> {
  demandNotKept(await context.readSpec(), "clients");
  // Loaded here, since it loads the library for YAML.
  const { exportClientFiles } = await import("../../use-cases/export/clients/export-client.js");
  const { passphrase, warn } = context.options;
  return context.inWorld({ observing: true }, (spec, world) =>
    exportClientFiles(spec, world, { ...request, out: resolve(context.cwd, request.out) }, { passphrase, warn }),
  );
}

/** Stop reporting a client that is gone. Its certificate stays valid. @returns the names of the forgotten clients */
export const forgetExport = (context: Context, choice: ExportChoice): Promise<string[]> =>
  context.inWorld({ observing: true }, (_spec, { ledger }) => forgetExports(ledger, choice));
