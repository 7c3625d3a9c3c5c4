import { withFindings, type Facts } from "../observe/facts.js";
import type { Refusal, StepBase, StepKind } from "./step.js";

/** Keep a full copy of a stopped member's data beside it. */
export interface CopyData extends StepBase<"copy-data"> {
  readonly copies: readonly { readonly path: string; readonly to: string }[];
}

/** A guard for steps that need a member's files at rest. */
export function unlessAtRest({ member }: StepBase, now: Facts): Refusal | undefined {
  const { process, data } = now.members[member] ?? {};
  if (process === "stopped" && data !== "absent") return undefined;
  return { code: "E_REFUSED", message: `${member} is not stopped, or has no data` };
}

export const copyData: StepKind<CopyData> = {
  kind: "copy-data",
  risk: "none",
  actsOn: "host",
  guardedBy: ["host"],
  timeoutMs: 30_000,
  title: ({ copies }) => `save a copy in ${copies.map(({ to }) => to).join(" and ")}`,
  guard: unlessAtRest,
  effect: (_step, now) => withFindings(now, { copied: true }),
  run: ({ member, copies }, { world }) =>
    world.host(member).act(copies.map((copy) => ({ do: "copy-folder", ...copy }))),
};
