/** Whom the revocation of an operator's certificate concerns, and what that holder keeps. */
import type { Person } from "../../adapters/pki/authority.ts";
import { issuedClients } from "../../adapters/pki/issued-clients.ts";
import { rootCommonName } from "../../adapters/pki/names.ts";
import { ownCertificateIn, personOf } from "../../adapters/pki/person.ts";
import type { Revocation } from "../../adapters/pki/revoke.ts";
import { byHand, onlyIf, otherwise, quorate } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { quorateText } from "../../base/errors/instructions.ts";
import { certificatesInPem } from "../../base/tls/parse.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";

/**
 * To be called before the question, since a revocation cannot be undone.
 * @param what a name or a serial @throws QuorateError E_REVOKE_NEEDED for the person of this machine
 */
export function checkOwnCertificate(spec: Spec, what: string, warn: ((line: string) => void) | undefined): void {
  const [leaf] = certificatesInPem(ownCertificateIn(spec));
  const person = leaf && personOf(leaf);
  const isOwn =
    what === (person?.name ?? rootCommonName) || what.replaceAll(":", "").toUpperCase() === leaf?.serialNumber;
  if (isOwn && person !== undefined) throw ofItself(spec, what);
  if ((isOwn || what === rootCommonName) && spec.tls?.suppliedClient === undefined)
    warn?.(
      `all copies of the records that were made with a plain ${quorateText(spec, "state", "export")} share this certificate. Those with the CA's key issue themselves a new one; the others are shut out until they get one from ${quorateText(spec, "state", "export", "--for", "NAME")}`,
    );
}

const ofItself = (spec: Spec, what: string): QuorateError =>
  new QuorateError("E_REVOKE_NEEDED", `${what}: this machine connects with that certificate, and could not finish`, {
    where: what,
    ...adviceFor(
      spec,
      onlyIf("this machine's keys have leaked", byHand`change the CA with ${rotation(spec)}`),
      otherwise(byHand`revoke it from another machine that has the CA's key`),
    ),
  });

const rotation = ({ tls }: Spec): ReturnType<typeof quorate> =>
  quorate("certs", "rotate-ca", ...(tls?.ca.kind === "given" ? ["--replace-supplied"] : []));

/** The people among the holders. `hasCaKey` is set if any of their certificates came with a key that still counts. */
export async function revokedPeople(
  spec: Spec,
  { added, already }: Revocation,
  trusted: string | undefined,
): Promise<Person[]> {
  const serials = [...added, ...already].map(({ serial }) => serial);
  const cas = certificatesInPem(trusted);
  const held = (await issuedClients(spec)).flatMap(({ cert }) => {
    const [leaf] = certificatesInPem(cert);
    const person = leaf && personOf(leaf);
    if (leaf === undefined || person === undefined) return [];
    const hasCaKey = person.hasCaKey && cas.some((ca) => leaf.checkIssued(ca));
    return [{ name: person.name, hasCaKey, isRevoked: serials.includes(leaf.serialNumber) }];
  });
  const names = new Set(held.filter(({ isRevoked }) => isRevoked).map(({ name }) => name));
  return [...names].map((name) => ({ name, hasCaKey: held.some((one) => one.name === name && one.hasCaKey) }));
}
