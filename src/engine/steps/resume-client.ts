import { clientNamed } from "../../cluster-file/clients/listed-client.ts";
import { withClient } from "../observe/clients/client-facts.ts";
import { listedClientsOf } from "../observe/clients/observe-client.ts";
import type { ClientStepBase, StepKind } from "./step.ts";

/** Start a listed API server that a restore has stopped, and wait until it is ready. */
export type ResumeClient = ClientStepBase<"resume-client">;

export const resumeClient: StepKind<ResumeClient> = {
  kind: "resume-client",
  risk: "restart",
  sign: () => "+",
  actsOn: "client",
  timeoutMs: 240_000,
  startsClient: true,
  title: () => "start the API server and what depends on it, until it is ready",
  effect({ member }, now) {
    const started = withClient(now, member, { state: "started", isReady: true });
    // The restore has turned kubeadm's ConfigMap back.
    const isBack = now.externalEtcd !== undefined && now.clients?.[member]?.state !== "started";
    return isBack && member in (now.clients ?? {}) ? { ...started, externalEtcd: "unread" } : started;
  },
  run({ member }, { spec, world }) {
    const client = clientNamed(spec, member);
    const host = listedClientsOf(world).hostOf(client);
    return host.act([{ do: "resume-client", client }]);
  },
};
