import { QuorateError } from "../../base/errors/errors.ts";
import { withoutConnection } from "../observe/connections.ts";
import { withFindings } from "../observe/facts.ts";
import type { Listener } from "../../adapters/pki/authority.ts";
import type { StepBase, StepKind } from "./step.ts";

/**
 * Verify TLS before anything depends on it: quorate performs a handshake with every listener, and checks that the
 * members have connected with each other since their restarts.
 */
export interface ProveTrust extends StepBase<"prove-trust"> {
  /** The first member of the cluster file, since the step concerns the whole cluster. Its host is not changed. */
  readonly member: string;
  /** Fingerprint of the CA, as in `Facts`. */
  readonly cas: string;
  /** The listeners must present certificates of that CA too. */
  readonly shown: boolean;
  /** Every member already trusts only that CA. */
  readonly alone?: boolean;
  readonly listeners: readonly Listener[];
}

export const proveTrust: StepKind<ProveTrust> = {
  kind: "prove-trust",
  risk: "none",
  actsOn: "operator",
  timeoutMs: 30_000,
  title: ({ shown, listeners }) =>
    `verify TLS on all ${listeners.length} listeners ${shown ? "trusting the new CA alone" : "with certificates of the new CA"}; verify peer connections`,
  effect: (step, now) =>
    withFindings(now, {
      accepted: step.cas,
      ...(step.shown && { shown: step.cas }),
      ...(step.alone === true && { alone: step.cas }),
    }),
  async run(step, { spec, world }) {
    const complaints = await world.authority.prove(step.listeners, step.shown);
    if (complaints.length > 0) {
      const message = `${complaints.length} of ${step.listeners.length} listeners failed the TLS check`;
      throw new QuorateError("E_TRUST_UNPROVEN", message, { where: spec.name, found: complaints.join("\n") });
    }
    const pairs = await withoutConnection(
      world,
      step.listeners.flatMap(({ kind, url }) => (kind === "client" ? [url] : [])),
    );
    if (pairs.length === 0) return;
    const message = `members are not connected with each other: ${pairs.join("; ")}`;
    throw new QuorateError("E_TRUST_UNPROVEN", message, { where: spec.name, found: pairs.join("\n") });
  },
};
