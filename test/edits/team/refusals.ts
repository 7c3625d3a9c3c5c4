/** Decides whether a command that has not succeeded had a reason, and has named it. Pure. */
import { mentions, reportsIn, textOf, weightyReports, type Answer, type Report } from "../lives/answer.ts";

/** What was true of the machine and the cluster while the command ran. */
export interface Circumstances {
  readonly isRevoked: boolean;
  readonly meetsOtherRun: boolean;
  /** Its records are from before a change of the CA, or another machine is making one. */
  readonly hasOldCa: boolean;
  /** The work needs a signature of the CA, and the machine lacks the key. */
  readonly lacksNeededKey: boolean;
  /** This machine has begun a change of the CA. */
  readonly changesCa: boolean;
  /**
   * The name and the address of a member that is off or has an older disk, if the work needs every member. For a
   * renewal, also one whose new host is not set up yet.
   */
  readonly sickMember: readonly string[];
}

export type Reason = "revoked" | "locked" | "old CA" | "no key" | "clients" | "sick member";

/** A certificate's own revocation has no code that the manual promises, so it is known by its words. */
const namesRevocation =
  /\b(certificate|credentials)\b.*\b(revoked|refused?|rejects?)\b|\b(revoked|refuses?)\b.*\bcertificate\b/is;

const blamesQuorum = /E_NO_QUORUM|cluster-down|\b(no|lost( its| the)?) quorum\b|cluster is down|cause (is )?not known/i;

export const allReports = ({ documents }: Answer): Report[] => documents.flatMap(reportsIn);

export const wordsOf = (answer: Answer): string => weightyReports(answer).map(textOf).join("; ");

/** @returns nothing if the answer names no reason that is true */
export function reasonFor(answer: Answer, facts: Circumstances): Reason | undefined {
  const text = wordsOf(answer);
  const has = (code: string): boolean => weightyReports(answer).some((report) => report.code === code);
  if (facts.isRevoked && namesRevocation.test(text)) return "revoked";
  // With E_CHANGED, the other run has held the lock between this one's plan and its start.
  if (facts.meetsOtherRun && (has("E_LOCKED") || has("E_CHANGED"))) return "locked";
  if (facts.hasOldCa && (has("E_TRUST_REPLACED") || has("E_CERT_REFUSED"))) return "old CA";
  if (facts.lacksNeededKey && has("E_CA_KEY_ABSENT")) return "no key";
  // These would have been accepted above if they were true, and a sick member does not make them so.
  if (["E_LOCKED", "E_TRUST_REPLACED", "E_CA_KEY_ABSENT"].some(has)) return undefined;
  if (facts.sickMember.some((name) => mentions(text, name))) return "sick member";
  return facts.changesCa && has("E_CA_WAITS") ? "clients" : undefined;
}

/** What is wrong with an answer that has a true reason. @param changer the names of who has changed the CA */
export function flawsOf(answer: Answer, reason: Reason, changer: readonly string[]): string[] {
  const flaws = blamesQuorum.test(wordsOf(answer)) ? ["blames the quorum of a cluster that serves"] : [];
  const hasBegun = answer.documents.some(({ type }) => type === "step-started");
  if (reason === "no key" && hasBegun) flaws.push("is refused for the CA's key only after its first step");
  if (reason !== "old CA") return flaws;
  const told = weightyReports(answer)
    .map((report) => `${textOf(report)} ${report.next}`)
    .join(" ");
  if (!told.includes("E_TRUST_REPLACED")) flaws.push("does not report the new CA as E_TRUST_REPLACED");
  if (!changer.some((name) => mentions(told, name))) flaws.push("does not say who has changed the CA");
  if (!told.includes("state export")) flaws.push("does not say which command hands over the new CA");
  return flaws;
}
