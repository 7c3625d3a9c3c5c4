/** The operator's record of revoked certificates: `pki/revoked.json`, replaced as a whole. */
import { readRecord, writeRecord } from "./files.ts";
import type { Reason, RevokedCertificate } from "./authority.ts";

export type { Reason, RevokedCertificate };

/** The reasons of RFC 5280 that can apply to a certificate for etcd. */
export const reasons = [
  "unspecified",
  "key-compromise",
  "superseded",
  "cessation",
  "withdrawn",
] as const satisfies readonly Reason[];

/** The name of a revoked certificate of which only the serial is known. */
export const unknownName = "unknown";

/** Their numbers in a CRL. */
export const reasonCodes = { unspecified: 0, "key-compromise": 1, superseded: 4, cessation: 5, withdrawn: 9 } as const;

/** Number of earlier CRLs that the records keep the digests of. */
export const rememberedLists = 100;

/** The newest CRL. The CRL itself is in `revoked.crl`. */
export interface ListRecord {
  readonly number: number;
  readonly sha256: string;
  /** Fingerprint of the CA that signed it, as in TrustAnchors. */
  readonly signer: string;
  readonly serials: readonly string[];
  /** ISO 8601. */
  readonly from: string;
  readonly to: string;
}

export interface RevocationRecord {
  readonly revoked: readonly RevokedCertificate[];
  readonly list?: ListRecord;
  /** SHA-256 digests of earlier CRLs, newest last. A host that was unreachable may still have one of them. */
  readonly before: readonly string[];
}

export const readRevocations = (folder: string): RevocationRecord =>
  (readRecord(folder, "revoked.json") as RevocationRecord | undefined) ?? { revoked: [], before: [] };

export const writeRevocations = (folder: string, record: RevocationRecord): Promise<void> =>
  writeRecord(folder, "revoked.json", record);

/** Serials of all revoked certificates, including expired ones. */
export const revokedSerials = (folder: string): ReadonlySet<string> =>
  new Set(readRevocations(folder).revoked.map(({ serial }) => serial));
