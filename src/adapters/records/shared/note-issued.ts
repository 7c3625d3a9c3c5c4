/** Enters the client certificates into the access log, whichever part of a command has issued them. */
import type { Spec } from "../../../cluster-file/spec.ts";
import { issuedClients } from "../../pki/issued-clients.ts";
import { readableCertificates } from "../../pki/leaf-certificate.ts";
import { recordAccess } from "./cache.ts";
import type { AccessEntry } from "./shared-records.ts";

export type By = Pick<AccessEntry, "operator" | "machine">;

/** @returns records those that this machine has issued since; its argument is milliseconds since the epoch */
export async function watchIssuing(spec: Spec, { operator, machine }: By): Promise<(now: number) => Promise<void>> {
  const known = new Set((await issuedClients(spec)).map(({ cert }) => cert));
  return async (now) => {
    const added = (await issuedClients(spec)).filter(({ cert, isForeign }) => isForeign !== true && !known.has(cert));
    const at = new Date(now).toISOString();
    for (const { cert } of added) known.add(cert);
    await recordAccess(
      spec,
      added.map(({ name, cert }) => {
        const serial = readableCertificates(cert)[0]?.serialNumber;
        return { at, action: "issued", name, operator, machine, serial };
      }),
    );
  };
}
