/** The result of reading a cluster: the file that describes it, the audit, and the problems that prevent adoption. */
import type { Advice } from "../../engine/diagnosis/advice/advice.js";
import type { Problem } from "../../engine/plan/plan.js";
import type { Spec } from "../../cluster-file/spec.js";
import type { Difference } from "./differences.js";
import type { InspectedMember, ServingMember } from "../connect/discovery/discovered-member.js";

/** Of a cluster that may be broken. */
export type AnyAdoption = Adoption<InspectedMember>;

export interface Adoption<Member extends InspectedMember = ServingMember> {
  readonly members: readonly Member[];
  readonly spec: Spec;
  /** Text of the cluster file. */
  readonly text: string;
  /** The audit. */
  readonly advice: readonly Advice[];
  readonly differences: readonly Difference[];
  /** Problems that prevent adoption, and warnings. */
  readonly problems: readonly Problem[];
}
