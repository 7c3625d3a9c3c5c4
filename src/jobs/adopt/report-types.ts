/** The result of reading a cluster: the file that describes it, the audit, and the problems that prevent adoption. */
import type { Spec } from "../../cluster-file/spec.ts";
import type { Advice } from "../../engine/diagnosis/advice/advice.ts";
import type { Problem } from "../../engine/plan/plan.ts";
import type { InspectedMember } from "../connect/discovery/discovered-member.ts";
import type { Difference } from "./differences.ts";

export interface Adoption {
  readonly members: readonly InspectedMember[];
  readonly spec: Spec;
  /** Text of the cluster file. */
  readonly text: string;
  /** The audit. */
  readonly advice: readonly Advice[];
  readonly differences: readonly Difference[];
  /** Problems that prevent adoption, and warnings. */
  readonly problems: readonly Problem[];
}
