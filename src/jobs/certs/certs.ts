import type { Certificates } from "./certificate-rows.js";
import { collectCertificates } from "./collect-certificates.js";
import type { Context } from "../connect/context.js";

/** The certificates on this machine, on the hosts, and as served. */
export const certificates = (context: Context): Promise<Certificates> =>
  context.inWorld({}, async (spec, world) =>
    spec.tls === undefined ? { rows: [], remarks: ["this cluster has no TLS"] } : collectCertificates(spec, world),
  );
