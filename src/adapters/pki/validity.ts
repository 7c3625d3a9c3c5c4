/** Lifetimes of certificates. */
import { count } from "../../base/errors/count.ts";
import { QuorateError } from "../../base/errors/errors.ts";

export interface Validity {
  readonly notBefore: Date;
  readonly notAfter: Date;
}

const day = 24 * 60 * 60 * 1000;

/** Certificates are back-dated, so that hosts whose clock is a little behind accept them. */
export const backDatedMilliseconds: number = 10 * 60 * 1000;

/** The latest date in X.509 (RFC 5280 §4.1.2.5). */
const lastInstant = Date.UTC(9999, 11, 31, 23, 59, 59);

/** From ten minutes before now, for this many days. */
export function validityFor(days: number, now: number): Validity {
  return {
    notBefore: wholeSecond(now - backDatedMilliseconds),
    notAfter: wholeSecond(Math.min(now + days * day, lastInstant)),
  };
}

/**
 * Like validityFor, but a leaf ends with its CA at the latest, and starts with a CA that is not valid yet. Otherwise it
 * is back-dated in full, even beyond the start of a new CA, since `issuedAt` relies on that. `clamped`: the leaf ends
 * more than a day earlier than requested.
 */
export function validityWithin(ca: Validity, days: number, now: number): Validity & { readonly clamped: boolean } {
  const validity = validityFor(days, now);
  return {
    notBefore: now < ca.notBefore.getTime() ? ca.notBefore : validity.notBefore,
    notAfter: validity.notAfter > ca.notAfter ? ca.notAfter : validity.notAfter,
    clamped: validity.notAfter.getTime() > ca.notAfter.getTime() + day,
  };
}

/** Refuse a lifetime that ends after the CA's, instead of shortening it. @throws QuorateError E_CERT_LIFETIME */
export function demandWithin(ca: Validity, days: number, now: number, where: string): void {
  const left = Math.floor((ca.notAfter.getTime() - now) / day);
  if (validityFor(days, now).notAfter <= ca.notAfter) return;
  throw new QuorateError("E_CERT_LIFETIME", `${where}: ${count(days, "day")} is more than the CA has left`, {
    where,
    expected: `at most ${count(Math.max(left, 0), "day")}: the CA ends on ${ca.notAfter.toISOString()}`,
    found: count(days, "day"),
  });
}

/** The share of a certificate's lifetime that is left, 0–1. */
export function shareLeft(validity: Validity, now: number): number {
  const whole = validity.notAfter.getTime() - validity.notBefore.getTime();
  return whole <= 0 ? 0 : Math.max(0, (validity.notAfter.getTime() - now) / whole);
}

/** When quorate issued a certificate, in milliseconds since the epoch, rounded down to a second. */
export const issuedAt = ({ notBefore }: Validity): number => notBefore.getTime() + backDatedMilliseconds;

export const daysLeft = (notAfter: Date, now: number): number => Math.floor((notAfter.getTime() - now) / day);

/** Dates in certificates have whole seconds. */
export const wholeSecond = (milliseconds: number): Date => new Date(Math.floor(milliseconds / 1000) * 1000);
