/** `quorate certs --ssh` and `quorate certs renew --ssh`. */
import { invocationOf } from "../connection/access.ts";
import { wordsOf } from "../connection/from-flags.ts";
import { certificatesOnHosts } from "../../jobs/certs/on-hosts/list.ts";
import type { CertificateHostsOptions } from "../../jobs/certs/on-hosts/named-hosts.ts";
import { renewCertificatesOnHosts } from "../../jobs/certs/on-hosts/renew.ts";
import { hostCertificateLines, renewalLines, restartLines } from "../../render/host-certificates-text.ts";
import type { HostCertificate } from "../../jobs/certs/on-hosts/report.ts";
import { demandConsent } from "../ask.ts";
import { userLoginOf } from "../connection/user.ts";
import { passwordVariables } from "../connection/variables.ts";
import { leavingSignal } from "../interrupt.ts";
import { secretsOf, type SecretOptions, type Secrets } from "../secrets.ts";
import { exit, type Session } from "../session.ts";
import type { RenewFlags } from "./renew.ts";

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
