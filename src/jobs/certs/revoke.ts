import type { Reason } from "../../adapters/pki/revocation-record.js";
import { demandNotKept } from "../../platforms/of-cluster.js";
import { revoke } from "./add-to-crl.js";
import { unrecordedCertificates } from "./unrecorded-certificates.js";
import { applyQuestion, demandNotAborted, makeChange } from "../run/change.js";
import type { Allowances } from "../run/options.js";
import { hasEnded, type ChangeResult } from "../run/result.js";
import { demandTls } from "../run/check-options.js";
import { obtainConsent } from "../run/consent.js";
import type { Context } from "../connect/context.js";
import { shutOut } from "./shut-out.js";
import { demandRealRun, type TrustOptions } from "./trust-options.js";

export interface RevokeOptions extends TrustOptions, Pick<Allowances, "acceptDowntime"> {
  /** The name of a client or member, "root", or a serial. */
  readonly certificate: string;
  readonly reason?: Reason | undefined;
}

/**
 * Revoke a certificate, and update every member's CRL. For a leaked key, a rolling restart also ends its connections.
 * Each part is confirmed.
 */
export async function revokeCertificate(context: Context, options: RevokeOptions): Promise<ChangeResult> {
  demandNotKept(await context.readSpec(), "CA");
  const { certificate, reason } = options;
  const { result, names, unrecorded } = await context.inWorld({ check: true }, async (spec, world) => {
    demandRealRun(options);
    demandTls(spec, context.file);
    const text = `Revoke ${certificate}? This cannot be undone.`;
    await obtainConsent(options, { cluster: spec.name, text, plan: undefined, needsName: false });
    demandNotAborted(options);
    const revocation = await revoke(spec, world, certificate, { reason, passphrase: context.options.passphrase });
    options.onEvent?.({ type: "revoked", revocation });
    const planning = { downtime: options.acceptDowntime };
    const revoked = [...new Set([...revocation.added, ...revocation.already].map(({ name }) => name))];
    return {
      names: revoked,
      unrecorded: await unrecordedCertificates(spec, world, revoked),
      result: await makeChange(context, { spec, world, planning, question: applyQuestion(spec) }, options),
    };
  });
  const isLeak = reason === "key-compromise" && hasEnded(result);
  const left = [...unrecorded, ...(isLeak ? await shutOut(context, names, result, options) : [])];
  if (left.length === 0) return result;
  return {
    ...result,
    outcome: hasEnded(result) ? "degraded" : result.outcome,
    problems: [...result.problems, ...left],
  };
}
