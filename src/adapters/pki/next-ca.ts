/** Creates a new own CA to replace the present one: `quorate certs rotate-ca`. */
import { byHand, quorate } from "../../base/errors/advice.js";
import { QuorateError, invariant } from "../../base/errors/errors.js";
import type { Spec } from "../../cluster-file/spec.js";
import type { AuthorityOptions } from "./ca.js";
import { pkiFolder } from "./files.js";
import { successionOf } from "./open-authority.js";
import { ownCa, ownCaCount } from "./own-ca.js";

/**
 * Create the CA that the cluster is to change to, unless a CA rotation is in progress. `up` distributes it to the
 * members.
 * @returns whether a CA was created
 * @throws QuorateError E_CA_GIVEN, E_CA_NONE, and the errors of creating a CA
 */
export async function makeNextCa(spec: Spec, options: AuthorityOptions = {}): Promise<boolean> {
  const { tls } = spec;
  invariant(tls !== undefined, `${spec.name} has TLS`);
  if (tls.ca.kind === "given")
    throw new QuorateError("E_CA_GIVEN", `${spec.file}: the CA is supplied by the file, so quorate creates no other`, {
      where: tls.ca.cert,
      remedies: [byHand`name the new CA's files under \`tls.ca\`, and run ${quorate("up")}`],
    });
  const folder = pkiFolder(spec);
  const count = ownCaCount(folder);
  if (count === 0)
    throw new QuorateError("E_CA_NONE", `${spec.name} has no CA yet`, {
      where: folder,
      remedies: [byHand`run ${quorate("up")} first`],
    });
  const before = await successionOf(spec, tls, options).trustAnchors();
  const hasExpired = before.desired.some((root) => before.expired?.[root] !== undefined);
  if (!hasExpired && before.trusted.some((root) => !before.desired.includes(root))) return false;
  await ownCa(spec, tls, folder, options, count + 1).signer();
  await successionOf(spec, tls, options).admit();
  return true;
}
