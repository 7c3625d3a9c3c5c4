import type { StepBase, StepKind } from "./step.js";

/** Sign with the desired CA from now on. quorate's own certificates are replaced at once. */
export interface AdoptCa extends StepBase<"adopt-ca"> {
  /** The first member of the cluster file, since the step concerns the whole cluster. Its host is not changed. */
  readonly member: string;
  /** Fingerprint of the CA, as in `Facts`. */
  readonly cas: string;
}

export const adoptCa: StepKind<AdoptCa> = {
  kind: "adopt-ca",
  risk: "none",
  sign: () => "~",
  actsOn: "operator",
  timeoutMs: 10_000,
  title: (step) => `sign with CA ${step.cas} from now on; replace quorate's own certificates`,
  effect: (step, now) => ({ ...now, signing: step.cas }),
  run: (_step, { world }) => world.authority.adoptCa(),
};
