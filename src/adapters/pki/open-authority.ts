import { invariant, QuorateError } from "../../base/errors/errors.ts";
import { memberNamed, type Spec, type TlsSpec } from "../../cluster-file/spec.ts";
import { adoptedNames, recordAdoptedNames } from "./adopted-names.ts";
import type { Authority, TrustMemory } from "./authority.ts";
import type { AuthorityOptions, Ca } from "./ca.ts";
import { succession, type Succession, type TrustContext } from "./ca-succession.ts";
import { clientIdentity } from "./client-identity.ts";
import { asHeld, suppliedCa } from "./supplied.ts";
import { memberSets } from "./member-sets.ts";
import { ownCa } from "./own-ca.ts";
import { ownCertificate } from "./own-certificate.ts";
import { pkiFolder } from "./files.ts";
import { rootsIn } from "./pem.ts";
import { revocations } from "./revocations.ts";
import { proveListeners } from "./prove-listeners.ts";
import { removeStrayKeys, strayKeysWarning } from "./stray-keys.ts";
import { handshakeFacts } from "./handshake-facts.ts";

/** The CA that the cluster file specifies. Writes nothing. */
export const caOf = (spec: Spec, tls: TlsSpec, options: AuthorityOptions): Ca =>
  tls.ca.kind === "given" ? suppliedCa(asHeld(spec, tls.ca), options) : ownCa(spec, tls, pkiFolder(spec), options);

/** The desired CA, and former CAs while clients or members depend on them. */
export const successionOf = (spec: Spec, tls: TlsSpec, options: AuthorityOptions): Succession =>
  succession({ spec, tls, desired: caOf(spec, tls, options), folder: pkiFolder(spec), options });

/**
 * The authority of a cluster. Opening it writes nothing. Its methods throw QuorateError (or QuorateErrors) with the
 * codes under "trust" in the error catalogue. Its files are in `<stateDir>/pki`:
 * `ca.pem`, `ca-key.pem` (the next own CA is `ca-2.pem`), `cas.json` when there is a second CA,
 * `members/NAME/live/{ca,server,server-key,peer,peer-key}.pem`, `client/live/{ca,root,root-key,probe,probe-key}.pem`.
 * With `tls.peer-ca`, a member's set has `peer-ca.pem` too, and the probe is in `peer-probe/live`.
 */
export function openAuthority(spec: Spec, options: AuthorityOptions = {}): Authority {
  const { tls } = spec;
  if (tls === undefined) return plaintext(spec);
  const cas = successionOf(spec, tls, options);
  const peerCa = tls.peerCa && suppliedCa(asHeld(spec, tls.peerCa), options);
  const context = { spec, tls, cas, peerCa, folder: pkiFolder(spec), options };
  const client = clientIdentity(context);
  const { profilesFor, readyFor, ...sets } = memberSets(context);
  const lists = revocations(context);
  let cleaning: Promise<void> | undefined;
  const clean = async (): Promise<void> => {
    if (await removeStrayKeys(context.folder)) options.warn?.(strayKeysWarning);
  };
  return {
    trusted: async () => cas.trusted(),
    ...(peerCa !== undefined && { trustedByPeers: peerCa.trusted }),
    trustAnchors: () => cas.trustAnchors(),
    bundle: async (trustedCas) => cas.bundle(trustedCas),
    fingerprints,
    ...sets,
    ...handshakeFacts(context, { ...client, ...lists, profilesFor, readyFor }),
    storedClient: client.storedClient,
    ownCertificate: () => ownCertificate(context),
    async client() {
      await (cleaning ??= clean());
      return client.client();
    },
    ...lists,
    ...(options.observing !== true && { memory: trustMemory(context) }),
    async adoptCa() {
      await cas.adopt();
      await client.client();
    },
    async forgetCas() {
      await cas.forget();
      await client.client();
    },
    prove: (listeners, shown) => proveListeners(listeners, shown, context, client),
  };
}

function fingerprints(pem: string): readonly string[] {
  try {
    return rootsIn(pem, "a file on a host");
  } catch (error) {
    if (error instanceof QuorateError) return [];
    throw error;
  }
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
