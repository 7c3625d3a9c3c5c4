import { certificatesIn } from "../../adapters/pki/pem.ts";
import type { Reason } from "../../adapters/pki/revocation-record.ts";
import { knownOf, revoke as putOnRecord, type Known, type Revocation } from "../../adapters/pki/revoke.ts";
import type { AskPassphrase } from "../../adapters/pki/secret.ts";
import { adviceWord } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { demandNotKept } from "../../platforms/of-cluster.ts";
import type { World } from "../../world/world.ts";
import type { Context } from "../connect/context.ts";
import { applyQuestion, demandNotAborted, makeChange } from "../run/change.ts";
import { demandTls } from "../run/check-options.ts";
import { obtainConsent } from "../run/consent.ts";
import type { Allowances } from "../run/options.ts";
import { hasEnded, type ChangeResult } from "../run/result.ts";
import { changeTrust, noteAccess, type AccessNote } from "../run/share-records.ts";
import { findCertificates, type FoundCertificate } from "./collect-certificates.ts";
import { checkOwnCertificate, revokedPeople } from "./revoked-holders.ts";
import { shutOut } from "./shut-out.ts";
import { demandRealRun, type TrustOptions } from "./trust-options.ts";
import { unrecordedCertificates } from "./unrecorded-certificates.ts";
import { withAppliedFile } from "../run/applied/applied-context.ts";

export interface RevokeOptions extends TrustOptions, Pick<Allowances, "acceptDowntime"> {
  /** The name of a client or member, "root", or a serial. */
  readonly certificate: string;
  readonly reason?: Reason | undefined;
}

/**
 * Revoke a certificate, and update every member's CRL. A rolling restart then ends its connections, unless the reason
 * is "superseded". Each part is confirmed.
 */
export async function revokeCertificate(given: Context, options: RevokeOptions): Promise<ChangeResult> {
  demandNotKept(await given.readSpec(), "CA");
  const context = await withAppliedFile(given, options);
  const { certificate, reason } = options;
  const { result, names, unrecorded } = await context.inWorld({ check: true }, async (spec, world) => {
    demandRealRun(options);
    demandTls(spec, context.file);
    checkOwnCertificate(spec, certificate, context.options.warn);
    const text = `Revoke ${certificate}? This cannot be undone.`;
    await obtainConsent(options, { cluster: spec.name, text, plan: undefined, needsName: false });
    demandNotAborted(options);
    const revocation = await revoke(spec, world, certificate, { reason, passphrase: context.options.passphrase });
    const people = await revokedPeople(spec, revocation, await world.authority.trusted());
    options.onEvent?.({ type: "revoked", revocation, ...(people.length > 0 && { people }) });
    const planning = { downtime: options.acceptDowntime };
    const revoked = [...new Set([...revocation.added, ...revocation.already].map(({ name }) => name))];
    return {
      names: revoked,
      unrecorded: await unrecordedCertificates(spec, world, revoked),
      result: await makeChange(context, { spec, world, planning, question: applyQuestion(spec) }, options),
    };
  });
  const left = [...unrecorded, ...(hasEnded(result) ? await shutOut(context, names, result, options) : [])];
  if (left.length === 0) return result;
  return {
    ...result,
    outcome: hasEnded(result) ? "degraded" : result.outcome,
    problems: [...result.problems, ...left],
  };
}

/**
 * Adds certificates to the CRL, by name or serial, wherever they were found: on this machine, on the hosts and as served.
 * Applying the next plan brings the CRL to every member.
 * @param what name of a client or a member, `root` for quorate's own, or a serial in hex
 * @throws QuorateError E_REVOKE_UNKNOWN, E_REVOKE_NEEDED, E_REVOCATION_OFF, E_LOCKED, and what signing throws
 */
export async function revoke(
  spec: Spec,
  world: World,
  what: string,
  options: { readonly reason?: Reason; readonly passphrase?: AskPassphrase } = {},
): Promise<Revocation> {
  const known = namedOnce((await findCertificates(spec, world)).certificates);
  const { reason = "unspecified", passphrase } = options;
  const note = (notes: readonly AccessNote[]): Promise<void> => noteAccess(spec, world.clock.now(), notes);
  async function noteRefusal(error: unknown): Promise<never> {
    if (error instanceof QuorateError) await note([{ action: "refused", name: what, detail: error.code }]);
    throw error;
  }
  return changeTrust({ spec, world }, `quorate certs revoke ${adviceWord(what)}`, async () => {
    const signing = { ...(passphrase !== undefined && { passphrase }) };
    const revocation = await putOnRecord(spec, what, reason, known, signing).catch(noteRefusal);
    await note(revocation.added.map(({ name, serial }) => ({ action: "revoked", name, serial, detail: reason })));
    // With the CRL on the hosts, any operator can bring it into force.
    await world.authority.revocations();
    return revocation;
  });
}

/** In a PEM text with a leaf, the others only complete the chain. */
function namedOnce(found: readonly FoundCertificate[]): Known[] {
  const known = found.flatMap(({ use, place, pem }) =>
    certificatesIn(pem, place)
      .slice(0, use === "ca" ? undefined : 1)
      .map((one) => knownOf(nameOf(use), one)),
  );
  return known.filter((one, index) => known.findIndex(({ serial }) => serial === one.serial) === index);
}

/** Derive the name from a use such as "client backup" or "etcd1 server". */
function nameOf(use: string): string {
  const [first = "", second = ""] = use.split(" ");
  return use === "peer probe" ? "root" : first === "client" ? second : first;
}
