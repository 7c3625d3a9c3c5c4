import type { KeyObject } from "node:crypto";
import type { Clock } from "../../base/time/clock.ts";
import { mismatch } from "./certificate-problems.ts";
import type { Issuer } from "./certificate.ts";
import { clockFault, commonSkew, demandNoClockFault, type Skews } from "../../base/tls/clock-skew.ts";
import { hostClocksOf, type HostClocks } from "./host-clocks.ts";
import { signingKey } from "./keys.ts";
import { certificatesIn, validityOf } from "./pem.ts";
import type { AskPassphrase } from "./secret.ts";
import type { Validity } from "./validity.ts";

/** A CA that issues certificates for this cluster. */
export interface Ca {
  /** The PEM file with the trusted certificate or certificates. */
  readonly file: string;
  /** The trusted certificates, in PEM; undefined when the file does not exist. */
  trusted(): string | undefined;
  /** Whether there is a key to sign with, or a new CA can be created. */
  canSign(): boolean;
  /** The certificate and key to sign with. Creates the CA if there is none. */
  signer(): Promise<Signer>;
}

export interface Signer extends Issuer {
  /** All trusted CA certificates, including the one that signs, in PEM. */
  readonly trusted: string;
  readonly validity: Validity;
}

/** @throws QuorateError E_KEY_MISMATCH when the key belongs to none of the trusted certificates, E_KEY_KIND */
export async function signerOf(
  ca: { readonly trusted: string; readonly file: string },
  { key, file }: { readonly key: KeyObject; readonly file: string },
): Promise<Signer> {
  const certificate = certificatesIn(ca.trusted, ca.file).find((candidate) => candidate.checkPrivateKey(key));
  if (certificate === undefined) throw mismatch(file, ca.file);
  return {
    trusted: ca.trusted,
    certificate: certificate.toString(),
    key: await signingKey(key, file),
    validity: validityOf(certificate),
  };
}

/** Open the CA once and reuse the result. After a failure, such as a wrong passphrase, the next call tries again. */
export function untilFailure(open: () => Promise<Signer>): () => Promise<Signer> {
  let signer: Promise<Signer> | undefined;
  return () =>
    (signer ??= open().catch((error: unknown) => {
      signer = undefined;
      throw error;
    }));
}

export interface AuthorityOptions {
  /** Other runs may change the records meanwhile, so nothing that was observed is recorded. */
  readonly observing?: boolean;
  /** Asks for the passphrase of the CA's key, only when the key is created or used. */
  readonly passphrase?: AskPassphrase;
  readonly clock?: Pick<Clock, "now">;
  /** Default: those of `withHostClocks`, or else none. */
  readonly hostClocks?: HostClocks;
  /** Renew these members' certificates that were issued before this time (ms since the epoch), even if not due. */
  readonly renew?: { readonly members: readonly string[]; readonly before: number };
  /** Returns the path of a local socket for a port that this machine cannot reach directly, or undefined. */
  readonly through?: (port: { readonly host: string; readonly port: number }) => Promise<string | undefined>;
  /** Takes its place for peer ports. */
  readonly peerThrough?: AuthorityOptions["through"];
  /** Called with one line for each warning, such as a lifetime that had to be shortened. */
  readonly warn?: (line: string) => void;
}

/** Milliseconds since the epoch, by the clocks of the hosts where these are known to differ from this machine's. */
export const nowOf = (options: AuthorityOptions): number =>
  (options.clock?.now() ?? Date.now()) + commonSkew(hostClocksOf(options)?.known() ?? {});

/** Asks the hosts for their clocks, unless these are known. `nowOf` follows them afterwards. */
export const readSkews = async (options: AuthorityOptions): Promise<Skews> =>
  (await hostClocksOf(options)?.read()) ?? {};

/** Called before a certificate is signed. @throws QuorateError E_CLOCK_SKEW */
export async function demandRightClock(options: AuthorityOptions): Promise<void> {
  demandNoClockFault(clockFault(await readSkews(options)));
}
