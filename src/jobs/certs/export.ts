import { resolve } from "node:path";
import { exportCfsslNames } from "../../adapters/pki/export-files.ts";
import { demandNotKept } from "../../platforms/of-cluster.ts";
import type { Context } from "../connect/context.ts";
import { withSharedRecords, type AccessNote } from "../run/share-records.ts";

/** Write the CA and the members' certificates into the folder `out`, under cfssl's names. @returns their paths */
export async function exportCertificates(
  context: Context,
  { out }: { readonly out: string },
): Promise<readonly string[]> {
  demandNotKept(await context.readSpec(), "certificate files");
  const notes = (): AccessNote[] => [{ action: "exported", name: "certificates", detail: "with the members' keys" }];
  return withSharedRecords(context, { notes }, () =>
    context.inWorld({}, (spec, world) => {
      const members = spec.members.map(({ name }) => name);
      return exportCfsslNames(world.authority, members, resolve(context.cwd, out));
    }),
  );
}
