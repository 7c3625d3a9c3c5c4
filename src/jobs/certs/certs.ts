import type { Certificates } from "./certificate-rows.ts";
import { collectCertificates } from "./collect-certificates.ts";
import type { Context } from "../connect/context.ts";
import { warnOfCaChange } from "../run/missed-ca-change.ts";

/** The certificates on this machine, on the hosts, and as served. */
export const certificates = (context: Context): Promise<Certificates> =>
  context.inWorld({}, async (spec, world) => {
    if (spec.tls === undefined) return { rows: [], remarks: ["this cluster has no TLS"] };
    const found = await collectCertificates(spec, world);
    warnOfCaChange({ spec, world });
    return found;
  });
