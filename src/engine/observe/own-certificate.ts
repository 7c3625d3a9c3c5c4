/** The words for this machine's own certificate, which plans, verdicts and `certs` share. Pure. */
import type { OwnCertificate } from "../../base/tls/own-certificate.ts";
import { byHand, quorate, withBlank } from "../../base/errors/advice.ts";
import type { Remedy } from "../../base/errors/remedy.ts";

type Holder = Pick<OwnCertificate, "person" | "hasCaKey">;

export const ownCertificateText = ({ person }: Pick<Holder, "person">): string =>
  `this machine's certificate (${person ?? "root"})`;

/** @returns undefined while it is valid, as far as the records and this machine's clock tell */
export function whyInvalid(own: OwnCertificate, now: number): string | undefined {
  if (own.revokedAt !== undefined) return `${ownCertificateText(own)} was revoked on ${own.revokedAt.slice(0, 10)}`;
  return Date.parse(own.notAfter) < now
    ? `${ownCertificateText(own)} expired on ${own.notAfter.slice(0, 10)}`
    : undefined;
}

/** Only a later export for the same person is imported without `--replace`, and only where no CA's key would go. */
export function newExport({ person, hasCaKey }: Holder): Remedy {
  const exporting = quorate("state", "export", "--for", person ?? "NAME", ...(hasCaKey ? ["--with-ca-key"] : []));
  const importing = quorate("state", "import", "FILE", ...(hasCaKey || person === undefined ? ["--replace"] : []));
  return byHand`have ${withBlank(exporting)} run where the newest CA's key is, and import that file here with ${withBlank(importing)}`;
}
