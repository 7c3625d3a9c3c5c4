/** `quorate certs --ssh` and `quorate certs renew --ssh`. */
import { invocationOf } from "../connection/access.js";
import { wordsOf } from "../connection/from-flags.js";
import { certificatesOnHosts } from "../../jobs/certs/on-hosts/list.js";
import type { CertificateHostsOptions } from "../../jobs/certs/on-hosts/named-hosts.js";
import { renewCertificatesOnHosts } from "../../jobs/certs/on-hosts/renew.js";
import { hostCertificateLines, renewalLines, restartLines } from "../../render/host-certificates-text.js";
import type { HostCertificate } from "../../jobs/certs/on-hosts/report.js";
import { demandConsent } from "../ask.js";
import { userLoginOf } from "../connection/user.js";
import { passwordVariables } from "../connection/variables.js";
import { leavingSignal } from "../interrupt.js";
import { secretsOf, type SecretOptions, type Secrets } from "../secrets.js";
import { exit, type Session } from "../session.js";
import type { RenewFlags } from "./renew.js";

function hostsOf(session: Session, flags: SecretOptions): CertificateHostsOptions & Secrets {
  const { ssh = [], unit, become } = session.access;
  return { ssh, unit, become, ...secretsOf(session, flags) };
}

/** An expired CA that has signed none of them does no harm. */
const isUnusable = ({ uses, state, daysLeft }: HostCertificate): boolean =>
  !uses.includes("ca") && (daysLeft < 0 || !["valid", "due", "is-ca"].includes(state));

export async function listOnHosts(session: Session, flags: SecretOptions, wide: boolean): Promise<number> {
  const found = await certificatesOnHosts(hostsOf(session, flags));
  session.answer(found);
  const invocation = { ...invocationOf(session), words: wordsOf(session.access) };
  session.print(...hostCertificateLines(found, session.layout, wide, invocation));
  if (found.certificates.some(isUnusable)) return exit.trouble;
  return found.unknown.length > 0 ? exit.degraded : exit.done;
}

export async function renewOnHosts(
  session: Session,
  members: readonly string[] | undefined,
  flags: RenewFlags,
): Promise<number> {
  const { cwd, env } = session.terminal;
  const { outcome, plan } = await renewCertificatesOnHosts({
    ...hostsOf(session, flags),
    cwd,
    env,
    members,
    command: session.command,
    userLogin: await userLoginOf(session, session.access, passwordVariables(env)),
    caKeys: flags.caKey,
    also: flags.also,
    force: flags.force,
    dryRun: flags.dryRun,
    signal: leavingSignal,
    confirm: ({ text }) => demandConsent(session, text, flags).then(() => true),
    onEvent(event) {
      session.event(event);
      session.print(...renewalLines(event, session.layout));
    },
  });
  session.event({ type: "renewal-ended", outcome });
  session.print(...restartLines(plan.restarts, session.layout));
  if (outcome === "planned") session.print("Nothing was changed.");
  return outcome === "degraded" ? exit.degraded : exit.done;
}
