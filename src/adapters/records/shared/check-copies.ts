/** Which of the hosts' copies count. Root on one host can write anything into its own. */
import type { X509Certificate } from "node:crypto";
import { isTooNew } from "../../../base/files/record-format.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import type { RecordContent } from "../../host/host.ts";
import { readableCertificates } from "../../pki/leaf-certificate.ts";
import { signatureFault, type Signers } from "../../pki/operator-signature.ts";
import { fingerprintsOf } from "../../pki/pem.ts";
import { parseSharedFile, type SharedFile } from "./content.ts";
import type { AccessEntry, HostCopy } from "./shared-records.ts";

export interface ReadCopy extends HostCopy {
  readonly file: SharedFile | "absent" | "unreadable" | "newer";
}

export interface CheckedCopy extends ReadCopy {
  /** The file, if it counts. */
  readonly accepted?: SharedFile;
  /** The file, if it would count but for the dates of its signer's certificate. */
  readonly lapsed?: SharedFile;
  /** Why it does not count, as a clause; absent where that is no news, such as on a host that has none. */
  readonly fault?: string;
}

export function readCopy(copy: HostCopy): ReadCopy {
  const { records } = copy;
  if (typeof records === "string") return { ...copy, file: records };
  try {
    return { ...copy, file: parseSharedFile(records.toString("utf8")) ?? "unreadable" };
  } catch (error) {
    if (isTooNew(error)) return { ...copy, file: "newer" };
    throw error;
  }
}

export const fileIn = ({ file }: ReadCopy): SharedFile | undefined => (typeof file === "string" ? undefined : file);

/** @param signers undefined where no operator has a key to sign with. A copy then counts if most hosts have the same */
export function checkCopies(spec: Spec, copies: readonly ReadCopy[], signers: Signers | undefined): CheckedCopy[] {
  return copies.map((copy) => {
    const { file } = copy;
    if (file === "newer") return { ...copy, fault: "a newer quorate has written them" };
    // Without root, the file cannot be read.
    if (file === "absent" || typeof copy.records === "string") return copy;
    if (file === "unreadable") return { ...copy, fault: "they are damaged" };
    if (file.content.cluster !== spec.name) return { ...copy, fault: "they are those of another cluster" };
    if (signers === undefined) {
      const same = copies.filter((other) => fileIn(other)?.line === file.line);
      return same.length > Math.max(1, spec.members.length / 2) ? { ...copy, accepted: file } : copy;
    }
    // A cluster that is changing to TLS has had no key so far.
    if (file.signature === undefined) return copy.cas === "absent" ? copy : { ...copy, fault: "they are not signed" };
    const fault = signatureFault(file.line, file.signature, signers);
    if (fault === undefined) return { ...copy, accepted: file };
    return { ...copy, fault: fault.reason, ...(fault.isLapse && { lapsed: file }) };
  });
}

const casIn = (cas: RecordContent): string[] =>
  typeof cas === "string" ? [] : fingerprintsOf(readableCertificates(cas.toString("utf8")));

/** A host that has missed a change is outvoted. @param isSo gets the CAs that one member trusts, by fingerprint */
function holdsForMost(copies: readonly HostCopy[], isSo: (cas: readonly string[]) => boolean): boolean {
  const installed = copies.map(({ cas }) => casIn(cas)).filter((cas) => cas.length > 0);
  return installed.filter(isSo).length > installed.length / 2;
}

/** Whether the members trust a CA that is not among these. */
export const haveOtherCa = (copies: readonly HostCopy[], known: readonly X509Certificate[]): boolean =>
  holdsForMost(copies, (cas) => cas.some((ca) => !fingerprintsOf(known).includes(ca)));

/** Whether the members trust none of these any more. */
export const haveDropped = (copies: readonly HostCopy[], own: readonly X509Certificate[]): boolean =>
  holdsForMost(copies, (cas) => !cas.some((ca) => fingerprintsOf(own).includes(ca)));

/**
 * Who has made the CA that this machine lacks. Nothing here can check that entry, so it serves only a message.
 * @param known this machine's access log, which has the CAs that it has dropped itself
 */
export function caChangeIn(
  copies: readonly ReadCopy[],
  trusted: readonly X509Certificate[],
  known: readonly AccessEntry[],
): AccessEntry | undefined {
  if (!haveOtherCa(copies, trusted)) return undefined;
  const own = fingerprintsOf(trusted);
  const ownSince = known.findLast(({ action, name }) => action === "changed-ca" && own.includes(name))?.at ?? "";
  const changes = copies.flatMap((copy) => {
    const others = casIn(copy.cas).filter((ca) => !own.includes(ca));
    const access = fileIn(copy)?.content.access ?? [];
    return access.filter(({ action, name, at }) => action === "changed-ca" && others.includes(name) && at > ownSince);
  });
  return changes.toSorted((a, b) => (a.at < b.at ? -1 : 1)).at(-1);
}
