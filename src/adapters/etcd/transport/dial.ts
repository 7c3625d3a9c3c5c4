/** Opens the socket to an endpoint. */
import { X509Certificate } from "node:crypto";
import { connect as connectTcp, type Socket } from "node:net";
import { checkServerIdentity, connect as connectTls, createSecureContext, TLSSocket } from "node:tls";
import type { DetailedPeerCertificate, PeerCertificate, SecureContext } from "node:tls";
import { learnStandIns, withStandIns } from "../../../base/tls/stand-ins.ts";
import { chainsAsInGo } from "../../../base/tls/trust.ts";
import { dialTarget } from "../../../cluster-file/route.ts";
import type { Address } from "./address.ts";
import { isValidFor } from "../../../cluster-file/certificate-names.ts";

/** PEM texts. Without `ca`, the system's CAs are trusted; without `cert` and `key`, no client certificate is sent. */
export interface TlsMaterial {
  readonly ca?: string | undefined;
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
  /** The name that the certificate of the server must have. Absent: the host of its address. */
  readonly serverName?: string | undefined;
  /** By the host of an address: names that may stand in for it, where the route itself leads to the right server. */
  readonly otherNames?: ReadonlyMap<string, readonly string[]> | undefined;
  /** Accept any certificate of the server. */
  readonly insecureSkipTlsVerify?: boolean | undefined;
}

/**
 * A socket that is still connecting; it emits `secureConnect` (https) or `connect` (http) when it is ready.
 * @param path what is dialled in place of the address; see `dialTarget`
 * @throws what node:tls throws for material that cannot be parsed.
 */
export function dial(
  address: Address,
  material: TlsMaterial | undefined,
  protocol: "h2" | "http/1.1",
  path?: string,
): Socket {
  const { host } = address;
  const target = dialTarget(address, path);
  const name = material?.serverName ?? host;
  const socket = address.secure
    ? // servername stays unset: Node derives it from a host name and checks IP SANs for an IP, and newer Node
      // refuses an IP there.
      connectTls({
        ...target,
        secureContext: contextOf(material),
        ...(material?.insecureSkipTlsVerify === true && { rejectUnauthorized: false }),
        ALPNProtocols: [protocol],
        checkServerIdentity: (_dialled, certificate) =>
          checkIdentity(name, certificate, material?.otherNames?.get(name)),
      })
    : connectTcp(target);
  if (socket instanceof TLSSocket && material?.ca !== undefined) watchRefusal(socket, material.ca);
  return socket.setNoDelay(true);
}

const refusedForStandIn = new WeakSet<object>();

/** Whether this error of a socket is a refusal that the next socket may not meet. Nothing was sent to the server. */
export const mayDialAgain = (error: unknown): boolean => error instanceof Error && refusedForStandIn.has(error);

/** Node forgets the server's certificates when it closes a socket, which it does before it reports the refusal. */
function watchRefusal(socket: TLSSocket, ca: string): void {
  let shown: DetailedPeerCertificate | undefined;
  socket.prependOnceListener("secure", () => (shown = socket.getPeerCertificate(true)));
  socket.once("error", (error: Error) => {
    if (!socket.authorized && shown !== undefined && learnStandIns(ca, shown)) refusedForStandIn.add(error);
  });
}

interface Context {
  /** The trusted certificates with their stand-ins, of which a later socket may need more. */
  readonly trusted: string | undefined;
  readonly context: SecureContext;
}

const contexts = new WeakMap<TlsMaterial, Context>();

/** Callers read their files again for each connection, and a wait for a member makes many. */
let lastMaterial: TlsMaterial = {};

/** Sockets with the same material share one context, because creating it takes milliseconds. */
function contextOf(material: TlsMaterial = {}): SecureContext {
  const { ca, cert, key } = material;
  const trusted = ca && withStandIns(ca);
  const isAsLast = ca === lastMaterial.ca && cert === lastMaterial.cert && key === lastMaterial.key;
  const known = contexts.get(isAsLast ? lastMaterial : material);
  const context =
    known !== undefined && known.trusted === trusted
      ? known.context
      : createSecureContext({ ...chainsAsInGo(ca), ca: trusted, cert, key, minVersion: "TLSv1.2" });
  contexts.set(material, { trusted, context });
  lastMaterial = material;
  return context;
}

/** Accepts what etcdctl accepts, where Node's check refuses it, such as a short wildcard. */
function checkIdentity(
  host: string,
  certificate: PeerCertificate,
  otherNames: readonly string[] = [],
): Error | undefined {
  const refusal = checkServerIdentity(host, certificate);
  if (refusal === undefined) return undefined;
  const leaf = new X509Certificate(certificate.raw);
  return [host, ...otherNames].some((name) => isValidFor(leaf, name)) ? undefined : refusal;
}

export const readyEvent = (address: Address): string => (address.secure ? "secureConnect" : "connect");
