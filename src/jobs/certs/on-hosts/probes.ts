/** The credentials with which a renewal asks the members, in place of their own keys. They stay in memory. */
import { chainTo } from "../../../adapters/pki/chain.ts";
import { joinPem } from "../../../adapters/pki/pem.ts";
import { probeLike } from "../../../adapters/pki/sign-again.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { usagesOf } from "../../../base/tls/certificate.ts";
import type { Port } from "../../../base/tls/side.ts";
import type { FoundTrust } from "../../../cluster-file/workload.ts";
import { lookUpKey, type CaKeys } from "./ca-keys.ts";
import { certificatesOf, fileAt, type Leaf } from "./leaves.ts";
import type { HostSurvey } from "./survey.ts";

/** For a port of this host's member. It has no certificate where the key of that port's CA is not at hand. */
export async function probeFor(
  host: HostSurvey,
  port: Port,
  { leaves, keys, now }: { readonly leaves: readonly Leaf[]; readonly keys: CaKeys; readonly now: number },
): Promise<FoundTrust> {
  const trusted = certificatesOf(fileAt(host, host.trusted[port]));
  const ca = joinPem([...trusted, ...leaves.flatMap(({ issuers }) => issuers)].map(String), host.name);
  const isAccepted = ({ certificate, issuers, state }: Leaf): boolean =>
    state !== "revoked" &&
    state !== "is-ca" &&
    usagesOf(certificate).includes("clientAuth") &&
    trusted.some((one) => certificate.verify(one.publicKey) || chainTo([one], certificate, issuers) !== undefined);
  // A port may allow only some names, which are those of the certificates that are meant for it.
  const meant = leaves.filter(({ host: own, uses }) =>
    port === "peer" ? own === host && uses.includes("peer") : uses.includes("api-server"),
  );
  for (const leaf of [...meant, ...leaves].filter(isAccepted)) {
    const found = lookUpKey(keys, leaf);
    if (found === undefined || found instanceof QuorateError) continue;
    const { cert, key } = await probeLike(leaf.certificate, found.key, now);
    return { ca, cert: cert + leaf.issuers.slice(0, -1).join(""), key };
  }
  return { ca };
}
