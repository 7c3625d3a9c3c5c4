/** What runs have done apart from the cluster file. An earlier file takes none of it back. Pure. */
import type { RevokedCertificate } from "../../adapters/pki/authority.js";
import { byHand, quorate, withBlank } from "../../base/errors/advice.js";
import type { Remedy } from "../../base/errors/remedy.js";
import type { Plan } from "../../engine/plan/plan.js";
import { recovers } from "../../engine/steps/note-recovery.js";

export interface LastingEffect {
  readonly kind: "restore" | "recovery" | "ca" | "revocation";
  /** What stays, as a clause. */
  readonly text: string;
  /** What the operator can do about it. */
  readonly remedy: Remedy;
}

const restoreEarlier = withBlank(quorate("restore", "BACKUP"));
const issue = withBlank(quorate("certs", "issue", "NAME"));

const restore: LastingEffect = {
  kind: "restore",
  text: "the restored data stays",
  remedy: byHand`to go back to earlier data, run ${restoreEarlier}; each host keeps the data from before the restore in a directory named *.aside-restore-*`,
};

const recovery: LastingEffect = {
  kind: "recovery",
  text: "the recovered data stays, and the members that it has removed cannot return",
  remedy: byHand`to go back to earlier data, run ${restoreEarlier}`,
};

const ca: LastingEffect = {
  kind: "ca",
  text: "the new CA stays",
  remedy: byHand`give a client that is refused the new ca.pem, and a certificate from ${issue}`,
};

interface RecordedRun {
  readonly plan: Plan;
  /** It has come to its end, by itself or through a later run. A repair that has not was taken back, or still can be. */
  readonly hasEnded: boolean;
  /** Its cluster file differs from that of the run before, and so may have named another CA. */
  readonly changesFile: boolean;
}

export function lastingEffectOf({ plan, hasEnded, changesFile }: RecordedRun): LastingEffect | undefined {
  const steps = plan.stages.flatMap((stage) => stage.steps);
  if (hasEnded && plan.goal === "restored") return restore;
  if (hasEnded && recovers(steps)) return recovery;
  return !changesFile && steps.some(({ kind }) => kind === "trust-cas" || kind === "forget-ca") ? ca : undefined;
}

export function revocationEffect(revoked: readonly RevokedCertificate[]): LastingEffect | undefined {
  const names = [...new Set(revoked.map(({ name }) => name))];
  if (names.length === 0) return undefined;
  return {
    kind: "revocation",
    text: `the revoked certificates of ${names.join(", ")} stay revoked`,
    remedy: byHand`to give a client access again, issue a new certificate with ${issue}`,
  };
}
