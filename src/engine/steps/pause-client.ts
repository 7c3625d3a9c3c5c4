import { clientNamed } from "../../cluster-file/clients/listed-client.ts";
import { withClient } from "../observe/clients/client-facts.ts";
import { listedClientsOf } from "../observe/clients/observe-client.ts";
import type { ClientStepBase, StepKind } from "./step.ts";

/** Stop a listed API server for a restore, so that it keeps no cache of other data. */
export type PauseClient = ClientStepBase<"pause-client">;

export const pauseClient: StepKind<PauseClient> = {
  kind: "pause-client",
  risk: "restart",
  actsOn: "client",
  timeoutMs: 60_000,
  title: () => "stop the API server and what depends on it",
  effect: ({ member }, now) => withClient(now, member, { state: "paused", isReady: false, isStale: false }),
  run({ member }, { spec, world }) {
    const client = clientNamed(spec, member);
    const host = listedClientsOf(world).hostOf(client);
    return host.act([{ do: "pause-client", client }]);
  },
};
