import { invariant } from "../errors/errors.js";
import { memberNamed, type Spec, type TlsSpec } from "../cluster-file/spec.js";
import { adoptedNames, recordAdoptedNames } from "./adopted-names.js";
import type { Authority, ClientIdentity, Listener, TrustMemory } from "./authority.js";
import type { AuthorityOptions, Ca } from "./ca.js";
import { succession, type Succession, type TrustContext } from "./ca-succession.js";
import { clientIdentity } from "./client-identity.js";
import { suppliedCa } from "./supplied.js";
import { memberSets } from "./member-sets.js";
import { ownCa } from "./own-ca.js";
import { pkiFolder } from "./files.js";
import { revocations } from "./revocations.js";
import { request } from "node:https";
import type { TLSSocket } from "node:tls";
import { issueSet } from "./leaf.js";
import { probeProfile, rootProfile } from "./profile.js";
import { removeStrayKeys, strayKeysWarning } from "./stray-keys.js";

/** The CA that the cluster file specifies. Writes nothing. */
export const caOf = (spec: Spec, tls: TlsSpec, options: AuthorityOptions): Ca =>
  tls.ca.kind === "given" ? suppliedCa(tls.ca, options) : ownCa(spec, tls, pkiFolder(spec), options);

/** The desired CA, and former CAs while clients or members depend on them. */
export const successionOf = (spec: Spec, tls: TlsSpec, options: AuthorityOptions): Succession =>
  succession({ spec, tls, desired: caOf(spec, tls, options), folder: pkiFolder(spec), options });

/**
 * The authority of a cluster. Opening it writes nothing. Its methods throw QuorateError (or QuorateErrors) with the
 * codes under "trust" in the error catalogue. Its files are in `<stateDir>/pki`:
 * `ca.pem`, `ca-key.pem` (the next own CA is `ca-2.pem`), `cas.json` when there is a second CA,
 * `members/NAME/live/{ca,server,server-key,peer,peer-key}.pem`, `client/live/{ca,root,root-key,probe,probe-key}.pem`.
 */
export function openAuthority(spec: Spec, options: AuthorityOptions = {}): Authority {
  const { tls } = spec;
  if (tls === undefined) return plaintext(spec);
  const cas = successionOf(spec, tls, options);
  const context = { spec, tls, cas, folder: pkiFolder(spec), options };
  const client = clientIdentity(context);
  let cleaning: Promise<void> | undefined;
  const clean = async (): Promise<void> => {
    if (await removeStrayKeys(context.folder)) options.warn?.(strayKeysWarning);
  };
  return {
    trusted: async () => cas.trusted(),
    trustAnchors: () => cas.trustAnchors(),
    bundle: async (trustedCas) => cas.bundle(trustedCas),
    ...memberSets(context),
    storedClient: client.storedClient,
    async client() {
      await (cleaning ??= clean());
      return client.client();
    },
    ...revocations(context),
    ...(options.observing !== true && { memory: trustMemory(context) }),
    async adoptCa() {
      await cas.adopt();
      await client.client();
    },
    async forgetCas() {
      await cas.forget();
      await client.client();
    },
    prove: (listeners, shown) => proveListeners(listeners, shown, context),
  };
}

const trustMemory = (context: TrustContext): TrustMemory => ({
  recordCa: () => context.cas.remember(),
  knowsPeerOf: (member) => adoptedNames(context.folder, member) !== undefined,
  async recordPeer(member, pem) {
    if (await recordAdoptedNames(context, memberNamed(context.spec, member), pem)) await context.cas.remember();
  },
});

/** The authority of a cluster without TLS. It issues nothing. */
function plaintext(spec: Spec): Authority {
  const none = (): Promise<never> => {
    invariant(false, `${spec.name} has no TLS, so nothing is issued for it`);
  };
  return {
    trusted: () => Promise.resolve(undefined),
    trustAnchors: () => Promise.resolve({ first: [], desired: [], trusted: [], signing: [], waiting: [] }),
    bundle: none,
    renew: none,
    adoptCa: none,
    forgetCas: none,
    prove: none,
    revokes: () => false,
    revocations: none,
    judgeList: () => "foreign",
    stored: () => Promise.resolve(undefined),
    issue: none,
    sign: none,
    client: () => Promise.resolve(undefined),
    storedClient: () => Promise.resolve(undefined),
    judge: () => ({ state: "ok", reasons: [], foreignCa: false, notAfter: undefined }),
  };
}

/** Milliseconds for one handshake and one answer. */
const timeoutMs = 5_000;

/**
 * Checks listeners by TLS handshakes, before later steps depend on them. In TLS 1.3, a listener rejects a client certificate only after the handshake. So quorate also requests /version: any
 * HTTP response means that the listener accepted the certificate.
 */
async function proveListeners(
  listeners: readonly Listener[],
  shown: boolean,
  context: TrustContext,
): Promise<string[]> {
  const { spec, cas } = context;
  const files = await issueSet({ client: rootProfile, peer: probeProfile(spec) }, { ...context, ca: cas.desired });
  const ca = (shown ? undefined : cas.trusted()) ?? files["ca.pem"] ?? "";
  const complaints = await Promise.all(
    listeners.map(async ({ url, kind }) => {
      const identity = { ca, cert: files[`${kind}.pem`] ?? "", key: files[`${kind}-key.pem`] ?? "" };
      const complaint = await shakeHands(new URL(url), identity, context.options.through);
      return complaint === undefined ? [] : [`${url} (${kind}): ${complaint}`];
    }),
  );
  return complaints.flat();
}

/** @returns the reason of a failure; undefined when both sides accept each other's certificate */
async function shakeHands(
  url: URL,
  identity: Pick<ClientIdentity, "ca" | "cert" | "key">,
  through: AuthorityOptions["through"],
): Promise<string | undefined> {
  const host = url.hostname.replace(/^\[(.*)\]$/, "$1");
  const socketPath = await through?.({ host, port: Number(url.port) }).catch(() => undefined);
  return new Promise((resolve) => {
    const options = { ...identity, agent: false, timeout: timeoutMs, ...(socketPath !== undefined && { socketPath }) };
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
