/** The part of `state export --for NAME` that gives the person a certificate. */
import type { AuthorityOptions } from "../../adapters/pki/ca.ts";
import { pkiFolder } from "../../adapters/pki/files.ts";
import { issueForPerson } from "../../adapters/pki/issue-client.ts";
import { issuedMembers } from "../../adapters/pki/issued-members.ts";
import { certificatesIn, validityOf } from "../../adapters/pki/pem.ts";
import type { Person } from "../../adapters/pki/authority.ts";
import type { PersonalParts } from "../../adapters/records/personal-entries.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { quorateText } from "../../base/errors/instructions.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { provideSigningKey } from "../../data/backup/signing-key.ts";
import { platformKeeps } from "../../platforms/of-cluster.ts";

export interface PersonalCertificate {
  readonly name: string;
  /** Hex, upper case. */
  readonly serial: string;
  /** ISO 8601. */
  readonly notAfter: string;
}

/** @throws QuorateError E_USAGE where quorate does not issue its own certificate */
export function demandPersonalCertificates(spec: Spec): void {
  const why = whyNone(spec);
  if (why === undefined) return;
  const next = "export without --for; everybody then connects in the same way";
  throw new QuorateError("E_USAGE", `--for gives a certificate, but ${why}`, { where: spec.file, next });
}

function whyNone(spec: Spec): string | undefined {
  if (spec.tls === undefined) return `${spec.name} has no TLS`;
  if (platformKeeps(spec, "certificates")) return `quorate does not issue those of ${spec.name}`;
  return spec.tls.suppliedClient === undefined ? undefined : "the cluster file names quorate's own as `tls.client`";
}

/** @throws QuorateError E_CLIENT_NAME, E_CA_KEY_ABSENT, and the other errors of opening the CA */
export async function personalParts(
  spec: Spec,
  person: Person,
  options: AuthorityOptions,
): Promise<PersonalParts & { readonly certificate: PersonalCertificate }> {
  const { files: own, isOfOldCa } = await issueForPerson(spec, person, options);
  if (isOfOldCa)
    options.warn?.(
      `this certificate is of the old CA, since not every member trusts the new one yet; run ${quorateText(spec, "up")}, and then export again`,
    );
  // Otherwise each machine would make a key at its first backup, and trust no other machine's backups.
  await provideSigningKey(spec.stateDir);
  const leaf = certificatesIn(own["root.pem"] ?? "", person.name)[0]!;
  return {
    name: person.name,
    own,
    ofMembers: await issuedMembers(pkiFolder(spec)),
    withCaKey: person.hasCaKey,
    certificate: { name: person.name, serial: leaf.serialNumber, notAfter: validityOf(leaf).notAfter.toISOString() },
  };
}
