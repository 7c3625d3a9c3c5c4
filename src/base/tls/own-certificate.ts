/** The certificate with which this machine connects, and what this machine can sign. Times are ISO 8601. */
export interface OwnCertificate {
  /** Absent for the certificate that all copies of the records share. */
  readonly person?: string | undefined;
  readonly notAfter: string;
  readonly isDue: boolean;
  /** By the records, which may not know of a revocation yet. */
  readonly revokedAt?: string | undefined;
  readonly hasCaKey: boolean;
  /** The next command on the hosts replaces it where that is needed. */
  readonly canRenew: boolean;
  /** The end of the CRL, once that is due for renewal. */
  readonly listDueBy?: string | undefined;
}
