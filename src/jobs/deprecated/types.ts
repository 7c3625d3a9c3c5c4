/** The library's exported types, with the earlier names as optional members. */
import type { Maybe } from "./aliases.js";
import type { AliasedFacts, AliasedMemberFacts } from "./facts.js";
import type { AliasedObservation, AliasedSurvey } from "./observation.js";
import type { AliasedPlan, AliasedStage } from "./plan.js";
import type { AliasedSpec } from "./spec.js";
import type { AliasedStep } from "./steps.js";
import type { AliasedWorld } from "./world.js";

export type Facts = AliasedFacts<Maybe>;
export type MemberFacts = AliasedMemberFacts<Maybe>;
export type Observation = AliasedObservation<Maybe>;
export type Survey = AliasedSurvey<Maybe>;
export type Plan = AliasedPlan<Maybe>;
export type Stage = AliasedStage<Maybe>;
export type Step = AliasedStep<Maybe>;
export type Spec = AliasedSpec<Maybe>;
export type World = AliasedWorld<Maybe>;
export type { AliasedPlanOptions as PlanOptions } from "./plan.js";
export type {
  AliasedApplyOptions as ApplyPlanOptions,
  AliasedReport as Report,
  AliasedRunEvent as RunEvent,
} from "./apply.js";
