/** When a certificate is near its end, for the notifications of `quorate serve` and for the alert rules alike. */

/** Both must be undercut. The share keeps a certificate with a short lifetime from alerting as soon as it is issued. */
export interface ExpiryLimit {
  readonly daysLeft: number;
  /** Of the whole lifetime, from 0 to 1. */
  readonly shareLeft: number;
}

export const expiryLimits: Readonly<Record<"warning" | "critical", ExpiryLimit>> = {
  warning: {
    daysLeft: 30,
    shareLeft: 0.2,
  },
  critical: {
    daysLeft: 7,
    shareLeft: 0.1,
  },
};
