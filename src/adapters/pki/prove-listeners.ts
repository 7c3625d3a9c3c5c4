/** Checks listeners by TLS handshakes, before later steps of a CA rotation depend on them. */
import { request } from "node:https";
import type { TLSSocket } from "node:tls";
import { withStandIns } from "../../base/tls/stand-ins.ts";
import { chainsAsInGo } from "../../base/tls/trust.ts";
import type { Authority, ClientIdentity, Listener } from "./authority.ts";
import type { AuthorityOptions } from "./ca.ts";
import type { TrustContext } from "./ca-succession.ts";
import { issueSet } from "./leaf.ts";
import { probeProfile, rootProfile } from "./profile.ts";
import { servedCertificate, type Dialler } from "./served.ts";
import { mayRefuseProbe } from "./names.ts";

/** Milliseconds for one handshake and one answer. */
const timeoutMs = 5_000;

type Pair = Pick<ClientIdentity, "cert" | "key">;

/** See `Authority.prove`. */
export async function proveListeners(
  listeners: readonly Listener[],
  shown: boolean,
  context: TrustContext,
  own: Pick<Authority, "client">,
): Promise<string[]> {
  const { spec, cas, peerCa, options } = context;
  const pairs = await pairsOfDesiredCa(context, own);
  const usualCa = (shown ? cas.desired.trusted() : cas.trusted()) ?? "";
  if (peerCa !== undefined) pairs.peer = (await own.client())?.probe;
  const complaints = await Promise.all(
    listeners.map(async ({ url, kind }) => {
      const pair = kind === "peer" && mayRefuseProbe(spec) ? undefined : pairs[kind];
      const ca = (kind === "peer" ? peerCa?.trusted() : undefined) ?? usualCa;
      const through = (kind === "peer" ? options.peerThrough : undefined) ?? options.through;
      const complaint = await (pair === undefined
        ? checkShown(new URL(url), { ca, cert: pairs.client?.cert, key: pairs.client?.key }, through)
        : shakeHands(new URL(url), { ca, cert: pair.cert, key: pair.key }, through));
      return complaint === undefined ? [] : [`${url} (${kind}): ${complaint}`];
    }),
  );
  return complaints.flat();
}

/** Without the CA's key there is only the supplied pair, which a peer port refuses if it names other addresses. */
async function pairsOfDesiredCa(
  context: TrustContext,
  own: Pick<Authority, "client">,
): Promise<Record<Listener["kind"], Pair | undefined>> {
  const { spec, tls, cas } = context;
  if (!cas.desired.canSign() && tls.ca.kind === "given") {
    const supplied = await own.client();
    return { client: supplied, peer: supplied?.probe };
  }
  const files = await issueSet({ client: rootProfile, peer: probeProfile(spec) }, { ...context, ca: cas.desired });
  const pairOf = (name: string): Pair => ({ cert: files[`${name}.pem`] ?? "", key: files[`${name}-key.pem`] ?? "" });
  return { client: pairOf("client"), peer: pairOf("peer") };
}

const hostOf = (url: URL): string => url.hostname.replace(/^\[(.*)\]$/, "$1");

/** @returns why the certificate that a listener presents is not trusted; undefined when it is */
async function checkShown(
  url: URL,
  dialler: Dialler,
  through: AuthorityOptions["through"],
): Promise<string | undefined> {
  const place = { host: hostOf(url), port: Number(url.port) };
  const socketPath = await through?.(place).catch(() => undefined);
  const { reason, isRefused } = await servedCertificate(place.host, place.port, dialler, timeoutMs, socketPath);
  // Under TLS 1.2, a refusal of quorate's certificate ends the handshake before that of the listener is judged.
  return isRefused === true ? undefined : reason;
}

/**
 * In TLS 1.3, a listener rejects a client certificate only after the handshake. So quorate also requests /version: any
 * HTTP response means that the listener accepted the certificate.
 * @returns the reason of a failure; undefined when both sides accept each other's certificate
 */
async function shakeHands(
  url: URL,
  identity: Pick<ClientIdentity, "ca" | "cert" | "key">,
  through: AuthorityOptions["through"],
): Promise<string | undefined> {
  const socketPath = await through?.({ host: hostOf(url), port: Number(url.port) }).catch(() => undefined);
  return new Promise((resolve) => {
    const trusting = { ...identity, ...chainsAsInGo(identity.ca), ca: withStandIns(identity.ca) };
    const options = { ...trusting, agent: false, timeout: timeoutMs, ...(socketPath !== undefined && { socketPath }) };
    const asked = request(new URL("/version", url), options);
    let authorized = false;
    asked.once("socket", (socket) =>
      socket.once("secureConnect", () => (authorized = (socket as TLSSocket).authorized)),
    );
    asked.once("response", (response) => {
      response.resume();
      resolve(authorized ? undefined : "its certificate is not trusted");
    });
    asked.once("timeout", () => asked.destroy(new Error(`no answer within ${timeoutMs} ms`)));
    asked.once("error", (error) => resolve(error.message));
    asked.end();
  });
}
