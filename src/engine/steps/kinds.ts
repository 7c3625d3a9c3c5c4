/** The steps that a plan can have: the kinds of `every-kind.ts`, by name. */
import * as everyKind from "./every-kind.ts";
import type { Relocation } from "./relocation.ts";
import type { RequestKind, StepKind } from "./step.ts";
import { equal, type Facts } from "../observe/facts.ts";
import { filesIn, type StepNeed } from "./needs.ts";

type Kind = (typeof everyKind)[keyof typeof everyKind];
type StepOf<K> = K extends StepKind<infer S, unknown> ? S : never;

export type Step = StepOf<Kind>;

/** Every kind by its name. The cast drops the types of the step and its prefetched data, which fit by name. */
export const kinds: Readonly<Record<Step["kind"], StepKind<Step, unknown>>> = Object.fromEntries(
  Object.values(everyKind).map((kind) => [kind.kind, kind]),
) as unknown as Record<Step["kind"], StepKind<Step, unknown>>;

/** The journals of earlier releases have this step in place of `send-data`. It is only printed. */
const stageData: StepKind<Step, unknown> = {
  ...kinds["send-data"],
  title: ({ unpack }: Step & { readonly unpack?: { readonly data: string } }) =>
    `create the new data in ${unpack?.data}`,
};

export const kindOf = (step: Step): StepKind<Step, unknown> =>
  kinds[step.kind] ?? (["stage-data"].includes(step.kind) ? stageData : undefined);

export const needsNoHost = (kind: StepKind<Step, unknown>): kind is StepKind<Step, unknown> & RequestKind<Step> =>
  "needsNoHost" in kind;

export function needsOf(step: Step): readonly StepNeed[] {
  const kind = kindOf(step);
  return kind.needs?.(step) ?? (kind.actsOn === "host" ? filesIn() : []);
}

export const effectOf = (step: Step, now: Facts): Facts => kindOf(step).effect(step, now);

/** A step is done when its effect changes nothing. So a run after a crash resumes where the last one ended. */
export const isDone = (step: Step, now: Facts): boolean => equal(effectOf(step, now), now);

export const startsProcess = (step: Step): boolean => ["starts", "restarts"].includes(kindOf(step).process ?? "");

export const relocationIn = (step: Step): Relocation | undefined =>
  step.kind === "restart-member" || step.kind === "move-data" ? step.relocation : undefined;

export type CertificateStep = Extract<Step, { kind: "install-trust" | "renew-trust" }>;

export const replacesCertificates = (step: Step): step is CertificateStep =>
  step.kind === "install-trust" || step.kind === "renew-trust";

export type ClientStep = Extract<Step, { kind: `${string}-client` | "write-external-etcd" }>;

export const isClientStep = (step: Step): step is ClientStep => kindOf(step).actsOn === "client";
