/** Issues certificates with the CA that signs now, and generates their keys. */
import type { KeyObject } from "node:crypto";
import { count } from "../../base/errors/count.ts";
import { byHand, quorate } from "../../base/errors/advice.ts";
import type { Spec, TlsSpec } from "../../cluster-file/spec.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { demandRightClock, nowOf, type AuthorityOptions, type Ca, type Signer } from "./ca.ts";
import { keyPem, makeKey } from "./keys.ts";
import { x509 } from "./library.ts";
import type { Profile } from "./profile.ts";
import type { SetFiles } from "./sets.ts";
import { validityWithin, type Validity } from "./validity.ts";
import { makeLeaf } from "./certificate.ts";

interface Signing {
  readonly spec: Spec;
  readonly tls: TlsSpec;
  readonly ca: Ca;
  readonly options: AuthorityOptions;
}

/** Issue one certificate per profile. @param keys public keys, in the order of the profiles @param days lifetime */
export async function certify(
  profiles: readonly Profile[],
  keys: readonly KeyObject[],
  { spec, tls, ca, options }: Signing,
  days: number = tls.leafDays,
): Promise<{ trusted: string; certificates: readonly string[] }> {
  await demandRightClock(options);
  const issuer = await ca.signer();
  demandUnexpired(ca, issuer, options);
  const validity = leafValidity(spec, issuer, days, options);
  const certificates = await Promise.all(
    profiles.map((profile, index) =>
      makeLeaf({ profile, subject: tls.subject, publicKey: keys[index]!, issuer, validity }),
    ),
  );
  return { trusted: issuer.trusted, certificates };
}

/**
 * Issue a pair per profile: `ca.pem`, and for each name `NAME.pem` and `NAME-key.pem`. Creates the CA if there is none.
 * The keys are generated while the CA is opened and the library loads.
 */
export async function issueSet(
  profiles: Readonly<Record<string, Profile>>,
  signing: Signing,
  days?: number,
): Promise<SetFiles> {
  void x509();
  const names = Object.keys(profiles);
  const [keys] = await Promise.all([Promise.all(names.map(() => makeKey(signing.tls.algorithm))), signing.ca.signer()]);
  const publicKeys = keys.map(({ publicKey }) => publicKey);
  const { trusted, certificates } = await certify(Object.values(profiles), publicKeys, signing, days);
  const pairs = names.flatMap((name, index) => [
    [`${name}.pem`, certificates[index]!],
    [`${name}-key.pem`, keyPem(keys[index]!.privateKey)],
  ]);
  return { "ca.pem": trusted, ...Object.fromEntries(pairs) };
}

/** A supplied CA is checked when it is opened, so this concerns the cluster's own. @throws QuorateError E_CERT_EXPIRED */
function demandUnexpired({ file }: Ca, { validity }: Signer, options: AuthorityOptions): void {
  if (validity.notAfter.getTime() >= nowOf(options)) return;
  throw new QuorateError("E_CERT_EXPIRED", `the CA expired on ${validity.notAfter.toISOString()}`, {
    where: file,
    remedies: [byHand`run ${quorate("certs", "rotate-ca")}, which restarts all members with a new CA`],
  });
}

/** The requested lifetime, limited to the CA's remaining lifetime. Warns if that shortens it. */
function leafValidity(spec: Spec, signer: Signer, days: number, options: AuthorityOptions): Validity {
  const { clamped, ...validity } = validityWithin(signer.validity, days, nowOf(options));
  if (clamped) {
    const end = signer.validity.notAfter.toISOString();
    options.warn?.(
      `${spec.name}: certificates expire with their CA on ${end}, earlier than the requested ${count(days, "day")}`,
    );
  }
  return validity;
}
