/** The certificate that a TLS listener presents, trusted or not. */
import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { isIP } from "node:net";
import { connect, type DetailedPeerCertificate, type TLSSocket } from "node:tls";
import { dialTarget } from "../../cluster-file/route.js";
import { isRefusalOfCertificate } from "../../base/tls/alerts.js";

export interface Served {
  /** PEM, leaf first: what the listener sent, completed with `ca` if that issued it. Empty without TLS. */
  readonly chain: readonly string[];
  /** Why a client that trusts `ca` and dials this address rejects the listener, in one line; undefined: it does not. */
  readonly reason: string | undefined;
  /** The listener has ended the handshake because of the dialler's certificate. */
  readonly isRefused?: true;
}

export interface Dialler {
  readonly ca: string;
  readonly cert?: string;
  readonly key?: string;
}

/**
 * Connect, read the certificate, disconnect. Does not throw when the connection fails: the result has the reason.
 * @param timeoutMs for the whole attempt
 * @param path what is dialled in place of the address; see `dialTarget`
 */
export async function servedCertificate(
  host: string,
  port: number,
  identity: Dialler | undefined,
  timeoutMs: number,
  path?: string,
): Promise<Served> {
  const socket = connect({
    ...dialTarget({ host, port }, path),
    rejectUnauthorized: false,
    ...(isIP(host) === 0 ? { servername: host } : {}),
    ...(identity === undefined ? {} : { ca: identity.ca, cert: identity.cert, key: identity.key }),
  });
  // Before TLS 1.3, a listener that rejects the client certificate ends the handshake after it has sent its own.
  let code: string | undefined;
  socket.on("error", (error: NodeJS.ErrnoException) => (code ??= error.code));
  const reason = await once(socket, "secureConnect", { signal: AbortSignal.timeout(timeoutMs) }).then(
    () => (socket.authorized ? undefined : String(socket.authorizationError)),
    ({ name, message }: Error) => (name === "AbortError" ? `no TLS answer within ${timeoutMs} ms` : message),
  );
  const chain = chainOf(socket);
  socket.destroy();
  return { chain, reason, ...(isRefusalOfCertificate(code) && { isRefused: true }) };
}

/** Node links each certificate to its issuer and a root to itself. */
function chainOf(socket: TLSSocket): string[] {
  const chain: string[] = [];
  let next: DetailedPeerCertificate | undefined = socket.getPeerCertificate(true);
  const met = new Set<string>();
  while (next?.raw !== undefined && !met.has(next.fingerprint256)) {
    met.add(next.fingerprint256);
    chain.push(new X509Certificate(next.raw).toString());
    next = next.issuerCertificate;
  }
  return chain;
}
