/** Reads the answer of `doctor --json` as a person who knows what has happened. Pure. */
import { holds, partsOf, stepsThatApply, type Conditions, type Step } from "../harness/advice/steps.ts";
import { quorumOf, survivorsOf, type Traits } from "./case.ts";

export interface DoctorAnswer {
  readonly cluster?: string;
  readonly diagnosis: {
    readonly summary: string;
    readonly findings: readonly { readonly steps: readonly Step[] }[];
  };
  readonly repair: { readonly kind: string; readonly mayLoseData?: boolean };
}

export const hasLostHosts = ({ fault }: Traits): boolean => fault === "gone" || fault === "replaced";

function conditionsOf(traits: Traits): Conditions {
  const [isLost, hasQuorum] = [hasLostHosts(traits), survivorsOf(traits).length >= quorumOf(traits)];
  return [
    [/\bnot (gone|lost)\b/, !isLost],
    [/\ball gone\b/, isLost && traits.victims === "all"],
    [/\bgone\b|for good|destroyed|switched off|will not (return|come back)|hosts? .*\blost\b/, isLost],
    [/\b(is|are) lost$|^that is impossible$|^no backup is newer$|^it does not run$/, true],
    [/have a quorum$/, hasQuorum],
    [/no quorum$/, !hasQuorum],
    [/^it is still wanted$/, traits.fault !== "gone"],
    [/^it is not wanted$|^fewer members are wanted$/, traits.fault === "gone"],
  ];
}

/** @returns the steps that apply, up to the first one with a command */
export function stepsToFirstCommand({ diagnosis }: DoctorAnswer, traits: Traits): Step[] {
  const isTrue = (condition: string): boolean => partsOf(condition).every((part) => holds(part, conditionsOf(traits)));
  const steps = diagnosis.findings.flatMap((finding) => stepsThatApply(finding.steps, isTrue));
  const at = steps.findIndex(({ commands }) => commands.length > 0);
  return at < 0 ? steps : steps.slice(0, at + 1);
}
