/** Add a certificate to the CRL. Applying the next plan brings the CRL to every member. */
import type { Reason } from "../../adapters/pki/revocation-record.js";
import { adviceWord } from "../../base/errors/advice.js";
import { revoke as putOnRecord, type Known, type Revocation } from "../../adapters/pki/revoke.js";
import type { AskPassphrase } from "../../adapters/pki/secret.js";
import type { Spec } from "../../cluster-file/spec.js";
import type { World } from "../../world/world.js";
import type { CertificateRow } from "./certificate-rows.js";
import { collectCertificates } from "./certificates.js";
import { whileLocked } from "../change/locking.js";

/**
 * Revoke certificates by name or serial, wherever they were found: on this machine, on the hosts and as served.
 * @param what name of a client or a member, `root` for quorate's own, or a serial in hex
 * @throws QuorateError E_REVOKE_UNKNOWN, E_REVOKE_NEEDED, E_REVOCATION_OFF, E_LOCKED, and what signing throws
 */
export async function revoke(
  spec: Spec,
  world: World,
  what: string,
  options: { readonly reason?: Reason; readonly passphrase?: AskPassphrase } = {},
): Promise<Revocation> {
  const { rows } = await collectCertificates(spec, world);
  const { reason = "unspecified", passphrase } = options;
  return whileLocked(spec, world, `quorate certs revoke ${adviceWord(what)}`, () =>
    putOnRecord(spec, what, reason, rows.map(knownOf), { ...(passphrase !== undefined && { passphrase }) }),
  );
}

/** Derive the name from a use such as "client backup" or "etcd1 server". */
function knownOf({ use, serial, notAfter }: CertificateRow): Known {
  const [first = "", second] = use.split(" ");
  const name = use === "ca" ? "ca" : use === "peer probe" ? "root" : first === "client" ? (second ?? "") : first;
  return { name, serial, ends: notAfter };
}
