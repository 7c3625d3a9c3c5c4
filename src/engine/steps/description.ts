/** Describes the steps of a plan, which may come from the journal of an earlier release. */
import { kindOf, type Step } from "./kinds.js";
import type { StepBase, StepKind } from "./step.js";

/** Earlier releases restored the snapshot on each host with etcd's tool. */
interface StageData extends StepBase<"stage-data"> {
  readonly unpack: { readonly data: string };
}

type Description = Pick<StepKind<Step>, "risk" | "sign" | "title" | "final" | "writes" | "removes">;

export const descriptionOf = (step: Step | StageData): Description =>
  step.kind === "stage-data"
    ? { risk: "none", title: () => `create the new data in ${step.unpack.data}` }
    : kindOf(step);
