/** Checks whether a member's peer listener serves. Cheap enough for every few milliseconds while a cluster forms. */
import { within } from "../../base/time/within.js";
import { EtcdError, type Cluster } from "./cluster.js";
import type { ConnectionOptions } from "./transport/connection.js";
import { httpGet } from "./transport/http-get.js";
import { withLoadedIdentity } from "./transport/identity-time.js";
import { isRefusalOfCertificate } from "../../base/tls/alerts.js";
import { parseCertificate } from "../../base/tls/parse.js";

export type PeerProbe = Pick<Cluster, "peerServes" | "peerTlsError">;

type Options = Pick<ConnectionOptions, "tls" | "through">;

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

/**
 * A member accepts connections on its peer listener before it serves them, and responds once it does. So a probe
 * without a response stays open, and later calls for the same URL share it instead of opening more connections.
 * @param mayBeRefused the listeners demand a name that the certificate may lack, so a refusal is an answer too
 */
export function openPeerProbe(options: Options, mayBeRefused = false): PeerProbe {
  const underWay = new Map<string, Promise<boolean>>();
  const tlsErrors = new Map<string, string>();

  async function probe(peerUrl: string, loaded: Options): Promise<boolean> {
    let isSecured = false;
    try {
      await httpGet(peerUrl, "/members", loaded, timeoutMs, () => (isSecured = true));
    } catch (error) {
      if (error instanceof EtcdError && error.kind === "tls") tlsErrors.set(peerUrl, error.message);
      const isRefused = mayBeRefused && isRefusalOfCertificate(codeOf(error));
      const isDropped = isSecured && isUnanswered(error) && (await hasNames(loaded).catch(() => false));
      if (!isRefused && !isDropped) return false;
    }
    tlsErrors.delete(peerUrl);
    return true;
  }

  return {
    async peerServes(peerUrl, deadline) {
      const loaded = underWay.has(peerUrl) ? options : await withLoadedIdentity(peerUrl, options);
      const current = underWay.get(peerUrl) ?? probe(peerUrl, loaded).finally(() => underWay.delete(peerUrl));
      underWay.set(peerUrl, current);
      return within(deadline, current, false);
    },
    peerTlsError: (peerUrl) => tlsErrors.get(peerUrl),
  };
}
