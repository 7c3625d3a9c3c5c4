/** The certificate that a TLS listener presents, trusted or not. */
import { once } from "node:events";
import { isIP } from "node:net";
import { connect, type DetailedPeerCertificate } from "node:tls";
import { dialTarget } from "../../cluster-file/route.ts";
import { isRefusalOfCertificate } from "../../base/tls/alerts.ts";
import { chainOf, learnStandIns, withStandIns } from "../../base/tls/stand-ins.ts";
import { chainsAsInGo } from "../../base/tls/trust.ts";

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
 * @param timeoutMs for a whole attempt
 * @param path what is dialled in place of the address; see `dialTarget`
 */
export async function servedCertificate(
  host: string,
  port: number,
  identity: Dialler | undefined,
  timeoutMs: number,
  path?: string,
): Promise<Served> {
  const { reason, shown, isRefused } = await shakeHands(host, port, identity, timeoutMs, path);
  const chain = chainOf(shown).map((certificate) => certificate.toString());
  if (reason === undefined || identity === undefined || !learnStandIns(identity.ca, shown))
    return { chain, reason, ...(isRefused && { isRefused }) };
  // Only the judgement is taken from this attempt, since Node would complete the chain with a stand-in.
  const again = await shakeHands(host, port, { ...identity, ca: withStandIns(identity.ca) }, timeoutMs, path);
  return { chain, reason: again.reason, ...(again.isRefused && { isRefused: true }) };
}

interface Handshake extends Omit<Served, "chain"> {
  readonly shown: DetailedPeerCertificate | undefined;
}

async function shakeHands(
  host: string,
  port: number,
  identity: Dialler | undefined,
  timeoutMs: number,
  path: string | undefined,
): Promise<Handshake> {
  const socket = connect({
    ...dialTarget({ host, port }, path),
    ...chainsAsInGo(identity?.ca),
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
  const shown = socket.getPeerCertificate(true);
  socket.destroy();
  return { shown, reason, ...(isRefusalOfCertificate(code) && { isRefused: true }) };
}
