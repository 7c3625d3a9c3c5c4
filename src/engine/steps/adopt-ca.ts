import type { StepBase, StepKind } from "./step.ts";

/** Sign with the desired CA from now on. quorate's own certificates are replaced at once. */
export interface AdoptCa extends StepBase<"adopt-ca"> {
  /** The first member of the cluster file, since the step concerns the whole cluster. Its host is not changed. */
  readonly member: string;
  /** Fingerprint of the CA, as in `Facts`. */
  readonly cas: string;
  /** Somebody else signs with that CA. */
  readonly lacksKey?: true;
}

export const adoptCa: StepKind<AdoptCa> = {
  kind: "adopt-ca",
  risk: "none",
  sign: () => "~",
  actsOn: "operator",
  timeoutMs: 10_000,
  title: (step) =>
    step.lacksKey === true
      ? `record CA ${step.cas} as the issuer of all certificates`
      : `sign with CA ${step.cas} from now on; replace quorate's own certificates`,
  effect: (step, now) => ({ ...now, signing: step.cas }),
  run: (_step, { world }) => world.authority.adoptCa(),
};
