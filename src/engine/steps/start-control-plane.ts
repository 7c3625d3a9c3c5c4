import { QuorateError } from "../../base/errors/errors.ts";
import type { HostObservation } from "../../adapters/host/host.ts";
import { withMember, type Facts } from "../observe/facts.ts";
import type { StepBase, StepKind } from "./step.ts";

/** Start those pods of a node's control plane that are stopped or keep failing. */
export interface StartControlPlane extends StepBase<"start-control-plane"> {
  /** The step has worked only when the API server is ready. */
  readonly awaitsApiServer: boolean;
}

export const startControlPlane: StepKind<StartControlPlane> = {
  kind: "start-control-plane",
  risk: "restart",
  sign: () => "+",
  actsOn: "host",
  // kubelet may pause for five minutes before it starts a pod again that has just failed.
  timeoutMs: 420_000,
  title: ({ awaitsApiServer }) =>
    awaitsApiServer
      ? "start the stopped control plane pods, and wait for the API server"
      : "start the API server, the controller manager and the scheduler",
  effect({ member, awaitsApiServer }, now) {
    const started = withMember(now, member, { controlPlane: "started" });
    return awaitsApiServer ? withReadyApiServer(started, member) : started;
  },
  explainNoEffect: ({ member }, host) => apiServerFailure(member, host),
  run: ({ member }, { world }) => world.host(member).act([{ do: "start-control-plane" }]),
};

/** Nobody waits for an API server that turns out to give no answer to the question. */
export const withReadyApiServer = (now: Facts, member: string): Facts =>
  now.members[member]?.apiServer === "no" ? withMember(now, member, { apiServer: "yes" }) : now;

function apiServerFailure(member: string, host: HostObservation | undefined): QuorateError | undefined {
  const apiServer = host?.reach === "reachable" ? host.node?.apiServer : undefined;
  if (apiServer?.ready !== "no") return undefined;
  return new QuorateError("E_API_SERVER", `the API server of ${member} is not ready: ${apiServer.why}`, {
    where: member,
  });
}
