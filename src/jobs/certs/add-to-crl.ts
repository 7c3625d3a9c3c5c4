/** Add a certificate to the CRL. Applying the next plan brings the CRL to every member. */
import type { Reason } from "../../adapters/pki/revocation-record.js";
import { adviceWord } from "../../base/errors/advice.js";
import { certificatesIn } from "../../adapters/pki/pem.js";
import { knownOf, revoke as putOnRecord, type Known, type Revocation } from "../../adapters/pki/revoke.js";
import type { AskPassphrase } from "../../adapters/pki/secret.js";
import type { Spec } from "../../cluster-file/spec.js";
import type { World } from "../../world/world.js";
import { findCertificates, type FoundCertificate } from "./collect-certificates.js";
import { whileLocked } from "../run/locking.js";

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
  const known = namedOnce((await findCertificates(spec, world)).certificates);
  const { reason = "unspecified", passphrase } = options;
  return whileLocked(spec, world, `quorate certs revoke ${adviceWord(what)}`, () =>
    putOnRecord(spec, what, reason, known, { ...(passphrase !== undefined && { passphrase }) }),
  );
}

/** In a PEM text with a leaf, the others only complete the chain. */
function namedOnce(found: readonly FoundCertificate[]): Known[] {
  const known = found.flatMap(({ use, place, pem }) =>
    certificatesIn(pem, place)
      .slice(0, use === "ca" ? undefined : 1)
      .map((one) => knownOf(nameOf(use), one)),
  );
  return known.filter((one, index) => known.findIndex(({ serial }) => serial === one.serial) === index);
}

/** Derive the name from a use such as "client backup" or "etcd1 server". */
function nameOf(use: string): string {
  const [first = "", second = ""] = use.split(" ");
  return use === "peer probe" ? "root" : first === "client" ? second : first;
}
