/** `quorate certs renew`, `rotate-ca` and `revoke`: they change what the members serve and trust. */
import type { Reason } from "../../adapters/pki/revocation-record.js";
import type { Spec } from "../../cluster-file/spec.js";
import { problemLines } from "../../render/error-text.js";
import { revoke } from "../../use-cases/certificates/revoke.js";
import { whileLocked } from "../../use-cases/change/locking.js";
import type { PlanOptions } from "../../use-cases/change/survey.js";
import type { World } from "../../world/world.js";
import { demandConsent } from "../ask.js";
import { planAndApply } from "../plan-and-apply.js";
import { secretsOf, type SecretOptions } from "../secrets.js";
import { exit, type Session } from "../session.js";
import { runUpkeep } from "../upkeep-verb.js";
import { inCluster, inWorld, specOf } from "../world.js";
import { demandTls } from "./demand-tls.js";

interface CertsChangeOptions extends SecretOptions {
  readonly yes?: boolean;
  readonly force?: boolean;
  readonly dropOldCa?: boolean;
}

/** @param named names of members; all members when empty */
export async function renew(session: Session, named: readonly string[], options: CertsChangeOptions): Promise<number> {
  const spec = await specOf(session);
  demandTls(session, spec);
  const members = named.length > 0 ? named : spec.members.map(({ name }) => name);
  const force = options.force === true ? { renew: { members, before: Date.now() } } : {};
  const consent = (cluster: string): string => `Renew these certificates of ${cluster}? Nothing is restarted.`;
  return runUpkeep(session, { ...options, ...force, judge: true }, { goal: "renewed", only: members, consent });
}

/** Create the next CA first: the world that is opened after that takes the newest CA as the desired one. */
export async function rotateCa(session: Session, options: CertsChangeOptions): Promise<number> {
  const spec = await specOf(session, { warn: true });
  demandTls(session, spec);
  const { expired } = await inCluster(session, (_, { authority }) => authority.trustAnchors());
  const how =
    expired !== undefined
      ? "restart all members at once, since the old CA has expired"
      : "change to it in two rolling restarts";
  await demandConsent(session, `Create a new CA for ${spec.name}, and ${how}?`, options);
  const { passphrase } = secretsOf(session, options);
  const { makeNextCa } = await import("../../adapters/pki/next-ca.js");
  const made = await inWorld(session, { ...options, spec }, (_, world) =>
    whileLocked(spec, world, "quorate certs rotate-ca", () =>
      makeNextCa(spec, { passphrase, warn: (line) => session.warn(`! ${line}`) }),
    ),
  );
  session.print(made ? `Created a new CA for ${spec.name}.` : `Continuing the CA rotation of ${spec.name}.`, "");
  return inWorld(session, { ...options, judge: true, spec }, (_, world) =>
    applyTrust(session, spec, world, options, { dropOldCa: options.dropOldCa ?? false }),
  );
}

interface RevokeOptions extends CertsChangeOptions {
  readonly reason?: Reason;
}

/** Revoke a certificate, and update every member's CRL. @param what name of a client or member, `root`, or a serial */
export const revokeCertificate = (session: Session, what: string, options: RevokeOptions): Promise<number> =>
  inWorld(session, { ...options, judge: true }, async (spec, world) => {
    demandTls(session, spec);
    await demandConsent(session, `Revoke ${what}? This cannot be undone.`, options);
    const { passphrase } = secretsOf(session, options);
    const { reason = "unspecified" } = options;
    const { added, already, unknown } = await revoke(spec, world, what, { reason, passphrase });
    if (unknown) session.warn("! no certificate with this serial is in the records; it is added to the CRL anyway");
    session.print(
      ...added.map(({ name, serial }) => `Revoked: ${name}, serial ${serial}.`),
      ...already.map(({ name, serial, at }) => `Revoked before, on ${at.slice(0, 10)}: ${name}, serial ${serial}.`),
      "",
    );
    return applyTrust(session, spec, world, options);
  });

/** Plan, ask and apply what follows from a change of CAs or revocations. */
async function applyTrust(
  session: Session,
  spec: Spec,
  world: World,
  options: { readonly yes?: boolean },
  planning: PlanOptions = {},
): Promise<number> {
  const { code, plan } = await planAndApply(session, spec, world, {
    goal: "running",
    planning,
    consent: ({ cluster }) => demandConsent(session, `Apply this plan to cluster "${cluster}"?`, options),
  });
  if (code === exit.degraded)
    session.note(...plan.problems.flatMap((problem) => problemLines(problem, session.layout)));
  return code;
}
