/** Reads the answer of `doctor --json` as a person who knows what has happened. Pure. */
import { quorumOf, survivorsOf, type Traits } from "./case.ts";

export interface AdvisedStep {
  readonly text: string;
  /** A command with a blank, such as HOST, is only in the text. */
  readonly commands: readonly (readonly string[])[];
  readonly if?: string;
}

export interface DoctorAnswer {
  readonly cluster?: string;
  readonly diagnosis: {
    readonly summary: string;
    readonly findings: readonly { readonly steps: readonly AdvisedStep[] }[];
  };
  readonly repair: { readonly kind: string; readonly mayLoseData?: boolean };
}

export const hasLostHosts = ({ fault }: Traits): boolean => fault === "gone" || fault === "replaced";

const hasQuorum = (traits: Traits): boolean => survivorsOf(traits).length >= quorumOf(traits);

/** The first pattern that matches decides. Every other condition is false, such as "a disk is not mounted". */
const conditions: readonly (readonly [RegExp, (traits: Traits) => boolean])[] = [
  [/\bnot (gone|lost)\b/, (traits) => !hasLostHosts(traits)],
  [/\ball gone\b/, (traits) => hasLostHosts(traits) && traits.victims === "all"],
  [/\bgone\b|for good|destroyed|switched off|will not (return|come back)|hosts? .*\blost\b/, hasLostHosts],
  [/\b(is|are) lost$|^that is impossible$|^no backup is newer$|^it does not run$/, () => true],
  [/have a quorum$/, hasQuorum],
  [/no quorum$/, (traits) => !hasQuorum(traits)],
  [/^it is still wanted$/, ({ fault }) => fault !== "gone"],
  [/^it is not wanted$|^fewer members are wanted$/, ({ fault }) => fault === "gone"],
];

/** Nested conditions are joined by "and", and so are the names within one. */
export function holds(condition: string, traits: Traits): boolean {
  const parts = condition.split(/ and (?=(?:it|its|they|their|the|that|there|an?|no|you) )/);
  return parts.every((part) => conditions.find(([pattern]) => pattern.test(part))?.[1](traits) ?? false);
}

/** @returns the steps that apply, up to the first one with a command */
export function stepsToFirstCommand({ diagnosis }: DoctorAnswer, traits: Traits): AdvisedStep[] {
  const steps = diagnosis.findings
    .flatMap((finding) => finding.steps)
    .filter((step) => step.if === undefined || holds(step.if, traits));
  const at = steps.findIndex(({ commands }) => commands.length > 0);
  return at < 0 ? steps : steps.slice(0, at + 1);
}
