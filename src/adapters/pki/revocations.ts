/**
 * The CRL that members read. etcd reads one CRL from a file and compares only serials: it checks neither issuer nor
 * expiry. So one CRL covers all trusted CAs, and the CA that signs now signs it. It is still renewed before it expires,
 * in case a later etcd checks that.
 */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { sha256Of } from "../../base/files/digest.ts";
import { replaceFile } from "../../base/files/durable-file.ts";
import { ifThere } from "../../base/files/if-there.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { Authority, CrlCheck } from "./authority.ts";
import { nowOf, readSkews, type Ca } from "./ca.ts";
import type { TrustContext } from "./ca-succession.ts";
import { makeFolder } from "./files.ts";
import { commonClockFault, demandNoClockFault } from "../../base/tls/clock-skew.ts";
import { certificatesIn, fingerprintOf, rootsIn } from "./pem.ts";
import {
  readRevocations,
  reasonCodes,
  rememberedLists,
  writeRevocations,
  type ListRecord,
  type RevokedCertificate,
  type Reason,
} from "./revocation-record.ts";
import { backDatedMilliseconds, shareLeft } from "./validity.ts";
import { webcrypto } from "node:crypto";
import { authorityKey } from "./certificate.ts";
import { integer } from "./encrypted-key.ts";
import { x509 } from "./library.ts";

/** Days until a CRL expires. Members get a new one when less than the share `renew-at` of this time is left. */
const listDays = 90;

type ListPart = Pick<Authority, "revokes" | "revocations" | "judgeList">;

export function revocations({ spec, tls, cas, folder, options }: TrustContext): ListPart {
  const listFile = join(folder, "revoked.crl");
  let underWay: ReturnType<Authority["revocations"]> | undefined;

  const signedBy = (ca: Ca, root: string): boolean => rootsIn(ca.trusted(), ca.file).includes(root);
  const isCurrent = (list: ListRecord): boolean => signedBy(cas.desired, list.signer);

  /** The revoked certificates that the CRL must contain now: those that have not expired. */
  const due = (now: number): RevokedCertificate[] =>
    readRevocations(folder).revoked.filter(({ ends }) => ends === undefined || Date.parse(ends) > now);

  /** Whether a CRL is complete, signed by any trusted CA, and not due for renewal (ignored when the CA cannot sign). */
  function isFit(list: ListRecord, now: number): boolean {
    const validity = { notBefore: new Date(list.from), notAfter: new Date(list.to) };
    return (
      rootsIn(cas.trusted(), cas.desired.file).includes(list.signer) &&
      due(now).every(({ serial }) => list.serials.includes(serial)) &&
      (shareLeft(validity, now) >= tls.renewAt || !cas.signing().canSign())
    );
  }

  async function make(): ReturnType<Authority["revocations"]> {
    const skews = await readSkews(options);
    const now = nowOf(options);
    const record = readRevocations(folder);
    const { list } = record;
    const ca = cas.signing();
    const there = await ifThere(readFile(listFile));
    if (list !== undefined && there !== undefined && sha256Of(there) === list.sha256 && isFit(list, now)) {
      const trustedNow = rootsIn(cas.desired.trusted(), cas.desired.file);
      // A CRL that is fit is signed again only to replace a former CA's signature by the desired CA's.
      const signsAnew = ca.canSign() && trustedNow.some((root) => signedBy(ca, root));
      if (isCurrent(list) || !signsAnew) return { sha256: list.sha256, bytes: there };
    }
    demandNoClockFault(commonClockFault(skews));
    const behindMs = Math.min(day, -Math.min(0, ...Object.values(skews)));
    const entries = due(now - behindMs);
    const signer = await ca.signer();
    const number = (list?.number ?? 0) + 1;
    const bytes = await revocationList(ca, entries, { now, days: listDays, number, behindMs });
    const sha256 = sha256Of(bytes);
    const [issuer] = certificatesIn(signer.certificate, ca.file);
    await makeFolder(folder);
    await replaceFile(listFile, bytes);
    await writeRevocations(folder, {
      revoked: record.revoked,
      list: {
        ...{ number, sha256, signer: issuer === undefined ? "" : fingerprintOf(issuer) },
        serials: entries.map(({ serial }) => serial),
        ...{ from: new Date(now).toISOString(), to: new Date(now + listDays * 86_400_000).toISOString() },
      },
      before: [...record.before, ...(list === undefined ? [] : [list.sha256])].slice(-rememberedLists),
    });
    return { sha256, bytes };
  }

  return {
    revokes: () => (tls.revocation ?? readRevocations(folder).revoked.length > 0) && !hasListOfItsOwn(spec),
    revocations: () => (underWay ??= make().finally(() => (underWay = undefined))),
    judgeList(sha256, now): CrlCheck {
      const { list, before } = readRevocations(folder);
      if (list?.sha256 !== sha256) return before.includes(sha256) ? "stale" : "foreign";
      if (!isFit(list, now)) return "stale";
      return isCurrent(list) ? "current" : "former";
    },
  };
}

/** Whether the cluster file's settings name a CRL. quorate does not write such a CRL. */
export const hasListOfItsOwn = ({ etcd }: Spec): boolean =>
  etcd.settings["client-crl-file"] !== undefined || etcd.settings["peer-crl-file"] !== undefined;

/** `at` may also be milliseconds since the epoch. */
type Revoked = Pick<RevokedCertificate, "serial"> & { readonly at: string | number; readonly reason?: Reason };

const day = 24 * 60 * 60 * 1000;

/**
 * Create a CRL, signed by the CA.
 * @param number must be higher than that of every earlier CRL
 * @param days until the next CRL is due; etcd does not enforce it
 * @param behindMs how far the slowest clock of a host is behind; the CRL is back-dated by that much more
 */
export async function revocationList(
  ca: Ca,
  revoked: readonly Revoked[],
  { now, days, number, behindMs = 0 }: { now: number; days: number; number: number; behindMs?: number },
): Promise<Uint8Array> {
  const [library, signer] = await Promise.all([x509(), ca.signer()]);
  const issuer = new library.X509Certificate(signer.certificate);
  const list = await library.X509CrlGenerator.create(
    {
      issuer: issuer.subjectName,
      thisUpdate: new Date(now - backDatedMilliseconds - behindMs),
      nextUpdate: new Date(now + days * day),
      signingAlgorithm: signer.key.algorithm,
      signingKey: signer.key.key,
      // Omitted when unspecified, as RFC 5280 recommends (5.3.1).
      entries: revoked.map(({ serial, at, reason = "unspecified" }) => ({
        ...{ serialNumber: serial, revocationDate: new Date(at) },
        ...(reason !== "unspecified" && { reason: reasonCodes[reason] }),
      })),
      extensions: [new library.Extension("2.5.29.20", false, integer(number)), ...authorityKey(library, issuer)],
    },
    webcrypto,
  );
  return new Uint8Array(list.rawData);
}
