/** Checks whether a member's peer listener serves. Cheap enough for every few milliseconds while a cluster forms. */
import { within } from "../../base/time/within.ts";
import { EtcdError, type Cluster, type Through } from "./cluster.ts";
import { parseAddress } from "./transport/address.ts";
import type { ConnectionOptions } from "./transport/connection.ts";
import type { TlsMaterial } from "./transport/dial.ts";
import { httpGet } from "./transport/http-get.ts";
import { withLoadedIdentity } from "./transport/identity-time.ts";
import { isRefusalOfCertificate } from "../../base/tls/alerts.ts";
import { parseCertificate } from "../../base/tls/parse.ts";

export type PeerProbe = Pick<Cluster, "peerServes" | "peerTlsError">;

export interface ProbeOptions extends Pick<ConnectionOptions, "through"> {
  /** With `isStranger`, the listeners are meant to refuse the certificate, so the handshake is their only answer. */
  readonly tls: () => Promise<(TlsMaterial & { readonly isStranger?: boolean }) | undefined>;
  /** Takes the place of `through`. It limits its own wait, which does not count against a deadline. */
  readonly peerThrough?: Through | undefined;
}

/** Milliseconds after which a probe without a response is closed, so that the next one opens a new connection. */
const timeoutMs = 1500;

const codeOf = (error: unknown): string => (((error as Error).cause ?? error) as NodeJS.ErrnoException).code ?? "";

/** Neither an HTTP response nor a TLS alert. */
const isUnanswered = (error: unknown): boolean => ["ECONNRESET", "EPIPE", "ETIMEDOUT"].includes(codeOf(error));

/**
 * A peer listener closes the connection after the handshake when the client's certificate names other hosts
 * (checkCertSAN in etcd's transport package), and may first look these up for long. For an operator who has only a
 * member's certificate, the handshake is its only answer.
 */
async function hasNames({ tls }: Pick<ConnectionOptions, "tls">): Promise<boolean> {
  const cert = (await tls())?.cert;
  return cert !== undefined && parseCertificate(cert).subjectAltName !== undefined;
}

/** Before TLS 1.3, the alert ends the handshake. Node then reports EPROTO for the request, and only its text has more. */
async function hasRefusedStranger({ tls }: ProbeOptions, isSecured: boolean, error: unknown): Promise<boolean> {
  const isRefusal = isSecured || /alert (bad certificate|unknown ca)/.test((error as Error).message);
  return isRefusal && (await tls())?.isStranger === true;
}

/** A failure is left to the request. */
async function withOpenedRoute(peerUrl: string, options: ProbeOptions): Promise<ProbeOptions> {
  const { peerThrough } = options;
  if (peerThrough === undefined) return options;
  const opening = (async () => peerThrough(parseAddress(peerUrl)))();
  await opening.catch(() => undefined);
  return { ...options, through: () => opening };
}

/**
 * A member accepts connections on its peer listener before it serves them, and responds once it does. So a probe
 * without a response stays open, and later calls for the same URL share it instead of opening more connections.
 * @param mayBeRefused the listeners demand a name that the certificate may lack, so a refusal is an answer too
 */
export function openPeerProbe(options: ProbeOptions, mayBeRefused = false): PeerProbe {
  const underWay = new Map<string, Promise<boolean>>();
  const tlsErrors = new Map<string, string>();

  async function probe(peerUrl: string, loaded: ProbeOptions): Promise<boolean> {
    let isSecured = false;
    try {
      await httpGet(peerUrl, "/members", loaded, timeoutMs, () => (isSecured = true));
    } catch (error) {
      if (error instanceof EtcdError && error.kind === "tls") tlsErrors.set(peerUrl, error.message);
      const isRefused = mayBeRefused && isRefusalOfCertificate(codeOf(error));
      const isDropped = isSecured && isUnanswered(error) && (await hasNames(loaded).catch(() => false));
      const isStranger = await hasRefusedStranger(loaded, isSecured, error).catch(() => false);
      if (!isRefused && !isDropped && !isStranger) return false;
    }
    tlsErrors.delete(peerUrl);
    return true;
  }

  return {
    async peerServes(peerUrl, deadline) {
      const loaded = underWay.has(peerUrl)
        ? options
        : await withLoadedIdentity(peerUrl, await withOpenedRoute(peerUrl, options));
      const current = underWay.get(peerUrl) ?? probe(peerUrl, loaded).finally(() => underWay.delete(peerUrl));
      underWay.set(peerUrl, current);
      return within(deadline, current, false);
    },
    peerTlsError: (peerUrl) => tlsErrors.get(peerUrl),
  };
}
