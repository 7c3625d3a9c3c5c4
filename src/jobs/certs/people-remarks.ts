/** What `certs` says about the certificates of operators: this machine's own, and those from `state export --for`. */
import { issuedClients } from "../../adapters/pki/issued-clients.ts";
import { ownCertificateIn, personOf } from "../../adapters/pki/person.ts";
import { shareLeft } from "../../adapters/pki/validity.ts";
import { quorateText } from "../../base/errors/instructions.ts";
import { certificatesInPem } from "../../base/tls/parse.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { newExport, whyInvalid } from "../../engine/observe/own-certificate.ts";
import { ownEndProblems } from "../../engine/plan/hazards/own-certificate.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import type { World } from "../../world/world.ts";
import type { CertificateRow } from "./certificate-rows.ts";

/** @returns by serial, for those that need a new export now or soon */
export async function peopleRemarks(
  spec: Spec,
  world: World,
  rows: readonly CertificateRow[],
): Promise<Map<string, string>> {
  const [own] = certificatesInPem(ownCertificateIn(spec));
  const remarks = new Map<string, string>();
  const ofOwn = ownRemark(spec, world);
  if (own !== undefined && ofOwn !== undefined) remarks.set(own.serialNumber, ofOwn);
  for (const { cert } of await issuedClients(spec)) {
    const [leaf] = certificatesInPem(cert);
    const person = leaf && personOf(leaf);
    const row = rows.find(({ serial }) => serial === leaf?.serialNumber && serial !== own?.serialNumber);
    const why = row && whyNewExport(spec, row, world.clock.now());
    if (person === undefined || row === undefined || why === undefined) continue;
    const exporting = quorateText(
      spec,
      "state",
      "export",
      "--for",
      person.name,
      ...(person.hasCaKey ? ["--with-ca-key"] : []),
    );
    remarks.set(row.serial, `${row.use}: ${why}; give a new one with ${exporting}, or revoke it`);
  }
  return remarks;
}

function ownRemark(spec: Spec, { authority, clock }: World): string | undefined {
  const [own, at] = [authority.ownCertificate?.(), clock.now()];
  if (own === undefined || own.canRenew) return undefined;
  const why = whyInvalid(own, at) ?? ownEndProblems(spec, { own, at })[0]?.message;
  return why && `${why}; ${adviceFor(spec, newExport(own)).next}`;
}

function whyNewExport({ tls }: Spec, row: CertificateRow, now: number): string | undefined {
  if (row.revoked !== undefined) return undefined;
  if (row.chain === undefined) return "the members no longer trust its CA";
  const validity = { notBefore: new Date(row.notBefore), notAfter: new Date(row.notAfter) };
  if (shareLeft(validity, now) >= (tls?.renewAt ?? 0)) return undefined;
  return `it ${row.daysLeft < 0 ? "ended" : "ends"} on ${row.notAfter.slice(0, 10)}`;
}
