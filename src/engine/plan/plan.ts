/** A plan is data: stages of steps from the observed to the desired state. Plain JSON, no functions, no secrets. */
import type { ErrorCode } from "../../base/errors/errors.ts";
import type { Instructions } from "../../base/errors/remedy.ts";
import type { Facts } from "../observe/facts.ts";
import type { Step } from "../steps/kinds.ts";
import type { Goal } from "./goals/goals.ts";

export type { Goal };

export interface Plan {
  readonly format: 1;
  readonly cluster: string;
  readonly goal: Goal;
  readonly version: string;
  /** Cluster ID that the members will form or have formed. */
  readonly clusterId: string;
  readonly before: Facts;
  readonly stages: readonly Stage[];
  /** The facts after all steps. */
  readonly after: Facts;
  readonly problems: readonly Problem[];
  /** Absent when no member gets other settings, and in the journals of earlier releases. */
  readonly settings?: SettingChanges | undefined;
}

export interface SettingChanges {
  /** Sorted by name. A name occurs once for each pair of values. */
  readonly changed: readonly SettingChange[];
  /** These members get a new unit, but what they run with now is not known. */
  readonly unknown: readonly string[];
}

export interface SettingChange {
  /** A flag of etcd, as `--snapshot-count`; a variable, as `$GOGC`; or a directive of systemd, as `User=`. */
  readonly name: string;
  /** null: not set. What may be a secret is "[redacted]". */
  readonly from: string | null;
  readonly to: string | null;
  readonly members: readonly string[];
}

export const isRepair = (goal: Goal): boolean => goal === "restored" || goal === "recovered" || goal === "rebuilt";

export interface Stage {
  readonly title: string;
  /** Steps of different members run side by side; steps of one member in order. */
  readonly steps: readonly Step[];
  /** The quorum after the stage, as text. */
  readonly quorum: string;
}

/** `remedies`, `steps` and `commands` are present where `next` was made of remedies. */
export interface Problem extends Partial<Omit<Instructions, "next">> {
  readonly code: ErrorCode;
  /** The member concerned, if one is. */
  readonly member: string | undefined;
  /** The known client concerned, if one is. */
  readonly client?: string;
  readonly message: string;
  /** refuse: nothing is done. degraded: the rest is done, and the run ends as a partial success. warn: reported. */
  readonly severity: "refuse" | "degraded" | "warn";
  /** The problem limits the statement that there is nothing to do, or nothing left. */
  readonly limits?: true;
  /** A warning about an effect that quorate cannot judge, so neither healing nor a scheduled drill applies the plan. */
  readonly needsPerson?: true;
  /** The problem may end by itself within seconds. */
  readonly passing?: true;
  readonly expected?: string;
  readonly found?: string;
  readonly next?: string;
}

/** A problem that refuses the plan. */
export const refuse = (
  code: ErrorCode,
  member: string | undefined,
  message: string,
  next?: string | Partial<Instructions>,
): Problem => ({
  code,
  member,
  message,
  severity: "refuse",
  ...(typeof next === "object" ? next : { next }),
});

export const refused = (plan: Plan): boolean => plan.problems.some((problem) => problem.severity === "refuse");

/** A drop-in overrides the cluster file. That keeps no step from being done, and does not make a repair fail. */
export const isOverride = ({ code }: Pick<Problem, "code">): boolean => code === "E_DROP_IN";

/** Whether everything that blocks the plan may end by itself within seconds, so that planning again may help. */
export const isTransient = ({ before, problems, stages }: Plan): boolean => {
  const refuses = problems.some(({ severity }) => severity === "refuse");
  if (!refuses && stages.length > 0) return false;
  // What the whole cluster waits for, such as clients that must change first, keeps nothing else from ending.
  const ofRun = problems.filter((problem) => !isOverride(problem));
  const refusals = ofRun.filter(({ severity, member, passing }) =>
    refuses ? severity === "refuse" : severity === "degraded" && (member !== undefined || passing === true),
  );
  return (
    refusals.length > 0 &&
    refusals.every(
      ({ code, member, passing }) =>
        // A member that runs may soon serve, or catch up.
        passing === true || (code === "E_NO_SPARE" && before.members[member ?? ""]?.process === "up"),
    )
  );
};

export const isEmpty = (plan: Plan): boolean => plan.stages.length === 0;
