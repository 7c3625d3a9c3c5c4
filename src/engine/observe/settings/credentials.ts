/** With which of a member's own files a client is accepted at its ports. Pure. */
import type { X509Certificate } from "node:crypto";
import { posix } from "node:path";
import { usagesOf } from "../../../base/tls/certificate.ts";
import type { Port } from "../../../base/tls/side.ts";
import { pathFrom } from "./of-command.ts";
import type { Settings } from "./values.ts";
import { isIssuedBy } from "../../../base/tls/issuer.ts";

export interface LoginFiles {
  readonly ca?: string | undefined;
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
}

export interface TlsSettings {
  readonly settings: Settings;
  readonly workingDirectory?: string | undefined;
  /** The files that its platform, or etcdctl's variables, name for clients. */
  readonly forClients?: LoginFiles | undefined;
}

export interface Credentials extends LoginFiles {
  /** etcd has made the certificate itself, so no CA can verify it. */
  readonly isSelfMade?: true;
}

/** @returns none for a file that was not read */
export type CertificatesAt = (path: string) => readonly X509Certificate[];

/** `credentialsOf` looks into these files. None is a key's, unless one file has both. */
export function certificatePathsOf(tls: TlsSettings, port: Port): string[] {
  const served = pathOf(tls, port, "cert-file");
  if (served === undefined || port === "peer") return [];
  const trusted = pathOf(tls, port, "trusted-ca-file");
  const others =
    trusted === undefined ? possibleIssuers(tls, served) : [trusted, ...pairsOf(tls).map(({ cert }) => cert)];
  return [...new Set([served, ...others])];
}

/** @returns undefined for a listener without TLS */
export function credentialsOf(tls: TlsSettings, port: Port, certificatesAt: CertificatesAt): Credentials | undefined {
  if (makesOwnCertificate(tls, port)) return { isSelfMade: true };
  const served = pathOf(tls, port, "cert-file");
  const trusted = pathOf(tls, port, "trusted-ca-file");
  if (served === undefined) return trusted === undefined ? undefined : { ca: trusted };
  const [own] = pairsAt(tls, port);
  if (port === "peer") return { ca: trusted, ...own };
  const { ca: named, cert, key } = tls.forClients ?? {};
  const hasIssued = (ca: string, path: string): boolean =>
    certificatesAt(path).some((one) => certificatesAt(ca).some((anchor) => isIssuedBy(one, anchor)));
  const ca = named ?? trusted ?? possibleIssuers(tls, served).find((path) => hasIssued(path, served));
  if (cert !== undefined && key !== undefined) return { ca, cert, key };
  // With a CA for clients, etcd asks for a certificate even without --client-cert-auth. Without one, it asks for none.
  if (trusted === undefined) return { ca };
  // A server's certificate may lack the usage clientAuth, which every peer's needs.
  const fit = pairsOf(tls).filter((pair) => isForClients(certificatesAt(pair.cert)[0]));
  const ofClientPort = fit.find((pair) => pairsAt(tls, "client").some((one) => one.cert === pair.cert));
  return { ca, ...(fit.find((pair) => hasIssued(trusted, pair.cert)) ?? ofClientPort ?? own) };
}

/** etcd prefers a certificate file to `auto-tls`. */
export const makesOwnCertificate = (tls: TlsSettings, port: Port): boolean =>
  tls.settings[flagOf(port, "auto-tls")] === "true" && pathOf(tls, port, "cert-file") === undefined;

const isForClients = (leaf: X509Certificate | undefined): boolean =>
  leaf !== undefined && usagesOf(leaf).includes("clientAuth");

const flagOf = (port: Port, name: string): string => (port === "peer" ? `peer-${name}` : name);

function pathOf({ settings, workingDirectory }: TlsSettings, port: Port, name: string): string | undefined {
  const path = settings[flagOf(port, name)];
  return path ? (pathFrom(workingDirectory, path) ?? path) : undefined;
}

type Pair = Readonly<Record<"cert" | "key", string>>;

/** The pair with which etcd itself dials comes first. A key may be in its certificate's file. */
const pairsAt = (tls: TlsSettings, port: Port): Pair[] =>
  ["client-", ""].flatMap((prefix) => {
    const cert = pathOf(tls, port, `${prefix}cert-file`);
    return cert === undefined ? [] : [{ cert, key: pathOf(tls, port, `${prefix}key-file`) ?? cert }];
  });

const pairsOf = (tls: TlsSettings): Pair[] => [...pairsAt(tls, "client"), ...pairsAt(tls, "peer")];

/** A member that verifies no client names no CA for its client port. Kubernetes' Secrets have it beside the certificate. */
const possibleIssuers = (tls: TlsSettings, served: string): string[] =>
  [pathOf(tls, "peer", "trusted-ca-file"), posix.join(served, "../ca.crt")].filter((path) => path !== undefined);
