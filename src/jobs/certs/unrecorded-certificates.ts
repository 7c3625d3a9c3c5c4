/** Releases up to 0.4.0 kept no serials of the certificates that they renewed. The journals still show the renewals. */
import { pkiFolder } from "../../adapters/pki/files.ts";
import { issuedMembers } from "../../adapters/pki/issued-members.ts";
import { readableCertificates } from "../../adapters/pki/leaf-certificate.ts";
import { validityOf } from "../../adapters/pki/pem.ts";
import { issuedAt, wholeSecond, type Validity } from "../../adapters/pki/validity.ts";
import { byHand, quorate } from "../../base/errors/advice.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { stepId } from "../../engine/apply/events.ts";
import { parseJournal } from "../../engine/apply/journal.ts";
import type { Problem } from "../../engine/plan/plan.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import type { World } from "../../world/world.ts";
import { journalsOfOperator, type Journals } from "../run/journals.ts";

interface Renewal {
  readonly member: string;
  /** When it began, in milliseconds since the epoch, rounded down to a second as in certificates. */
  readonly at: number;
}

/**
 * A renewal that is not later than a member's earliest recorded certificate has replaced one that is not recorded.
 * @returns one problem for each of these members whose key may have such a certificate that is still valid
 */
export async function unrecordedCertificates(spec: Spec, world: World, names: readonly string[]): Promise<Problem[]> {
  const issued = await issuedMembers(pkiFolder(spec));
  const cas = readableCertificates(await world.authority.trusted());
  // The journals outlast a cluster that was destroyed, and its CA does not.
  const since = Math.min(...cas.map((ca) => issuedAt(validityOf(ca))));
  const renewals = renewalsIn(await journalsOfOperator(world)).filter(({ at }) => at >= since);
  return names.flatMap((name) => {
    const recorded = issued.filter((one) => one.name === name).map(({ leaf }) => validityOf(leaf));
    const earliest = Math.min(...recorded.map(issuedAt));
    const last = renewals.findLast(({ member, at }) => member === name && at <= earliest);
    const lifetimeMs = Math.max((spec.tls?.leafDays ?? 0) * 86_400_000, ...recorded.map(lifetimeOf));
    return last === undefined || last.at + lifetimeMs < world.clock.now() ? [] : [problemOf(spec, last)];
  });
}

const lifetimeOf = ({ notBefore, notAfter }: Validity): number => notAfter.getTime() - notBefore.getTime();

/** Those since a CA was last dropped, with all that it had signed. */
function renewalsIn(journals: Journals): Renewal[] {
  let renewals: Renewal[] = [];
  for (const [run, text] of journals) {
    const kinds = new Map<string, string>();
    for (const event of parseJournal(text, run)) {
      if (event.type === "run-started")
        for (const [stage, { steps }] of event.plan.stages.entries())
          for (const [position, { kind }] of steps.entries()) kinds.set(stepId(stage, position), kind);
      if (event.type === "step-done" && kinds.get(event.step) === "forget-ca") renewals = [];
      if (event.type === "step-started" && kinds.get(event.step) === "renew-trust")
        renewals.push({ member: event.member, at: wholeSecond(Date.parse(event.at)).getTime() });
    }
  }
  return renewals;
}

function problemOf(spec: Spec, { member, at }: Renewal): Problem {
  const day = new Date(at).toISOString().slice(0, 10);
  const rotation = quorate("certs", "rotate-ca", ...(spec.tls?.ca.kind === "given" ? ["--replace-supplied"] : []));
  return {
    code: "E_REVOKE_NEEDED",
    severity: "degraded",
    member,
    message: `${member}: its old keys may still be accepted, since the records lack the serials of the certificates that were renewed on ${day}`,
    ...adviceFor(spec, byHand`if a key has leaked, change the CA: ${rotation}`),
  };
}
