/** The result of reading a cluster: the file that describes it, the audit, and the problems that prevent adoption. */
import type { Spec } from "../../cluster-file/spec.js";
import type { Advice } from "../../engine/diagnosis/advice/advice.js";
import type { Problem } from "../../engine/plan/plan.js";
import type { InspectedMember } from "../connect/discovery/discovered-member.js";
import type { Difference } from "./differences.js";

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
