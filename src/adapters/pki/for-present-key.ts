/** Certifies the key that a listed client has, for a host to which no key may be sent. */
import { QuorateError, invariant } from "../../base/errors/errors.ts";
import { certificateNameOf } from "../../cluster-file/clients/every-kind.ts";
import type { ListedClient } from "../../cluster-file/clients/listed-client.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { demandRightClock, type AuthorityOptions } from "./ca.ts";
import { makeLeaf } from "./certificate.ts";
import { pkiFolder } from "./files.ts";
import { recordClient } from "./issued-clients.ts";
import { readableCertificates } from "./leaf-certificate.ts";
import { successionOf } from "./open-authority.ts";
import { validityOf } from "./pem.ts";
import { revokedSerials } from "./revocation-record.ts";

/**
 * The new certificate has the dates of the model, and is recorded under its name. So both are revoked together, and
 * neither replaces the other.
 * @param pems model: the certificate that the program's other hosts get. present: the one on this client's host
 * @returns PEM @throws QuorateError E_CHANGED when the present one is missing or revoked
 */
export async function forPresentKey(
  spec: Spec,
  { name, kind, user }: ListedClient,
  pems: Readonly<Record<"model" | "present", string>>,
  options: AuthorityOptions,
): Promise<string> {
  const { tls } = spec;
  const [model] = readableCertificates(pems.model);
  const [present] = readableCertificates(pems.present);
  invariant(tls !== undefined && model !== undefined, `${name} is to get a certificate`);
  if (present === undefined || revokedSerials(pkiFolder(spec)).has(present.serialNumber))
    throw new QuorateError("E_CHANGED", `the certificate of ${name} has changed since the plan was made`);
  if (present.publicKey.equals(model.publicKey)) return pems.model;
  await demandRightClock(options);
  const pem = await makeLeaf({
    profile: { commonName: user, organizations: [], usages: ["clientAuth"], names: [] },
    subject: tls.subject,
    publicKey: present.publicKey,
    issuer: await successionOf(spec, tls, options).signing().signer(),
    validity: validityOf(model),
  });
  await recordClient(spec, certificateNameOf(kind), pem);
  return pem;
}
