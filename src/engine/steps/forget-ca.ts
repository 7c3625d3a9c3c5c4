import type { StepBase, StepKind } from "./step.ts";

/** quorate itself trusts only the desired CA from now on. */
export interface ForgetCa extends StepBase<"forget-ca"> {
  /** The first member of the cluster file, since the step concerns the whole cluster. Its host is not changed. */
  readonly member: string;
  /** Fingerprint of the CA that stays, as in `Facts`. */
  readonly cas: string;
}

export const forgetCa: StepKind<ForgetCa> = {
  kind: "forget-ca",
  risk: "none",
  sign: () => "-",
  actsOn: "operator",
  timeoutMs: 10_000,
  title: (step) => `trust only CA ${step.cas} on this machine too`,
  effect: (step, now) => ({ ...now, trusted: step.cas }),
  run: (_step, { world }) => world.authority.forgetCas(),
};
