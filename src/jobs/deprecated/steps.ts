/** Steps with their earlier fields. */
import type { Spec } from "../../cluster-file/spec.js";
import type { Step } from "../../engine/steps/kinds.js";
import { fieldsOf, type Aliases, type Presence } from "./aliases.js";
import { earlierIssuer } from "./facts.js";
import { printedStepFields } from "./step-fields.js";

interface Asked {
  /** @deprecated Use `client.url` of the member in the spec. */
  readonly clientUrl: string;
}

interface Stopping {
  /** @deprecated Seconds until a process that does not stop is killed. */
  readonly graceSeconds: number;
}

interface Roots<T> {
  /** @deprecated Use `cas`. */
  readonly roots: T;
}

interface StepNames {
  "adopt-ca": Roots<string>;
  "forget-ca": Roots<string>;
  "prove-trust": Roots<string>;
  "trust-cas": Roots<readonly string[]>;
  "install-trust": Partial<Roots<readonly string[]>>;
  compact: {
    /** @deprecated Use `members`. */
    readonly clientUrls: readonly string[];
  };
  "defragment-member": Asked & {
    /** @deprecated The option `force` of `surveyDatabase`. */
    readonly force: boolean;
  };
  "save-snapshot": Asked;
  "put-role": Asked;
  "put-user": Asked;
  "drop-role": Asked;
  "drop-user": Asked;
  "enable-auth": Asked;
  "disable-auth": Asked;
  "restart-member": Stopping;
  "retire-member": Stopping;
  "stop-member": Stopping;
}

export type AliasedStep<P extends Presence, S = Step> = S extends { readonly kind: infer K extends keyof StepNames }
  ? S & Aliases<StepNames[K], P>
  : S;

/** What steps once held, and the survey holds now. */
export interface StepSurroundings {
  readonly spec: Pick<Spec, "members">;
  readonly upkeep?: { readonly force: boolean } | undefined;
}

/** The earlier fields that the step does not have itself. */
export function stepNames(step: Step, surroundings: StepSurroundings | undefined): object {
  const candidates = {
    roots: "cas" in step ? step.cas : undefined,
    clientUrl: clientUrlOf(step.member, surroundings),
    clientUrls: step.kind === "compact" ? step.members?.map((name) => clientUrlOf(name, surroundings)) : undefined,
    force: surroundings?.upkeep?.force ?? false,
    graceSeconds: step.kind === "restart-member" ? 30 : 15,
  };
  return fieldsOf(candidates, printedStepFields[step.kind] ?? []);
}

/** The fields of a step in `--json`. A step from a journal may have them already. */
export function stepFieldsJson(step: Step, surroundings: StepSurroundings | undefined): object {
  const fields = fieldsOf({ ...stepNames(step, surroundings), ...step }, printedStepFields[step.kind] ?? []);
  for (const name of ["issuer", "signer"]) if (name in fields) fields[name] = earlierIssuer(String(fields[name]));
  if (step.kind !== "compare-members") return fields;
  const members = step.members.map((name: string | object) =>
    typeof name === "string" ? { name, clientUrl: clientUrlOf(name, surroundings) } : name,
  );
  return { ...fields, members };
}

const clientUrlOf = (member: string, surroundings: StepSurroundings | undefined): string | undefined =>
  surroundings?.spec.members.find(({ name }) => name === member)?.client.url;
