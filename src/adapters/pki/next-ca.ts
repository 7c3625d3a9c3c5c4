/** Creates a new own CA to replace the present one: `quorate certs rotate-ca`. */
import { join } from "node:path";
import { byHand, onlyIf, otherwise, quorate, repeating } from "../../base/errors/advice.ts";
import { QuorateError, ifQuorateError, invariant } from "../../base/errors/errors.ts";
import type { Spec, SuppliedPair } from "../../cluster-file/spec.ts";
import type { TrustAnchors } from "./authority.ts";
import type { AuthorityOptions } from "./ca.ts";
import { endorse, type Endorsement } from "./endorsement.ts";
import { pkiFolder } from "./files.ts";
import { successionOf } from "./open-authority.ts";
import { caFiles, keyAbsent, ownCa, ownCaCount } from "./own-ca.ts";
import { ownPerson } from "./person.ts";

const hasExpired = ({ desired, expired }: TrustAnchors): boolean =>
  desired.some((root) => expired?.[root] !== undefined);

/** A rotation to a CA that has expired cannot be finished. */
export const isRotating = (anchors: TrustAnchors): boolean =>
  !hasExpired(anchors) && anchors.trusted.some((root) => !anchors.desired.includes(root));

/** @throws QuorateError E_CA_GIVEN */
export function demandOwnCa({ file, tls }: Spec): void {
  if (tls?.ca.kind !== "given") return;
  throw new QuorateError(
    "E_CA_GIVEN",
    `${file}: the CA is supplied by the file, so quorate replaces it only on request`,
    {
      where: tls.ca.cert,
      remedies: [
        onlyIf("quorate is to create the new CA", byHand`run ${quorate("certs", "rotate-ca", "--replace-supplied")}`),
        otherwise(byHand`name the new CA's files under \`tls.ca\`, and run ${quorate("up")}`),
      ],
    },
  );
}

/**
 * Create the CA that the cluster is to change to, unless a CA rotation is in progress. `up` distributes it to the
 * members.
 * @param keep gets the present CA's word for the new one, if its key can be used here
 * @returns whether a CA was created
 * @throws QuorateError E_CA_GIVEN, E_CA_NONE, E_CA_KEY_ABSENT, and the errors of creating a CA
 */
export async function makeNextCa(
  spec: Spec,
  options: AuthorityOptions = {},
  keep?: (word: Endorsement) => Promise<void>,
): Promise<boolean> {
  const { tls } = spec;
  invariant(tls !== undefined, `${spec.name} has TLS`);
  demandOwnCa(spec);
  const folder = pkiFolder(spec);
  const count = ownCaCount(folder);
  if (count === 0)
    throw new QuorateError("E_CA_NONE", `${spec.name} has no CA yet`, {
      where: folder,
      remedies: [byHand`run ${quorate("up")} first`],
    });
  const cas = successionOf(spec, tls, options);
  if (isRotating(await cas.trustAnchors())) return false;
  // Whoever has the key is to change the CA: a runner would take the only key of the new one with it.
  if (ownPerson(spec) !== undefined && !cas.desired.canSign()) throw keyAbsent(cas.desired.file, undefined);
  const successor = await ownCa(spec, tls, folder, options, count + 1).signer();
  await successionOf(spec, tls, options).admit();
  const former = keep && (await cas.desired.signer().catch(ifQuorateError));
  if (former !== undefined) await keep?.(await endorse(former, successor));
  return true;
}

/**
 * The supplied CA signs quorate's own certificate, and those of adopted members, until all members trust the new CA.
 * @throws QuorateError E_CA_KEY_ABSENT
 */
export function demandFormerKey({ file, tls }: Spec, anchors: TrustAnchors): void {
  if (tls?.ca.kind !== "given" || tls.ca.key !== undefined || hasExpired(anchors)) return;
  const message = `${file}: the supplied CA must sign until the members trust the new one, and its key is not named`;
  throw new QuorateError("E_CA_KEY_ABSENT", message, {
    where: tls.ca.cert,
    remedies: [
      onlyIf("you have that key", repeating`name it under \`tls.ca.key\`, and run the same command again`),
      otherwise(
        byHand`make a new CA yourself, and change to it in the three runs that docs/certificates.md#use-your-companys-ca describes`,
      ),
    ],
  });
}

/** The own CA that is to follow a supplied one. */
export interface Successor {
  /** Absolute paths. */
  readonly files: SuppliedPair;
  /** false: an earlier run has created it. */
  readonly isNew: boolean;
}

/**
 * Create the CA that is to follow the supplied one, whose files are not changed. Nothing trusts or uses it until the
 * cluster file no longer names the supplied CA.
 * @throws QuorateError the errors of creating a CA
 */
export async function makeSuccessor(spec: Spec, options: AuthorityOptions = {}): Promise<Successor> {
  const { tls } = spec;
  invariant(tls?.ca.kind === "given", `${spec.name} has a supplied CA`);
  const folder = pkiFolder(spec);
  const index = await successionOf(spec, tls, options).handOver();
  const isNew = ownCaCount(folder) < index;
  await ownCa(spec, tls, folder, options, index).signer();
  const { file, key } = caFiles(index);
  return { files: { cert: join(folder, file), key: join(folder, key) }, isNew };
}
