import { withMember } from "../observe/facts.ts";
import type { StepBase, StepKind } from "./step.ts";

/** Stop the API server, the controller manager and the scheduler of a node, so that they keep no cache of other data. */
export type StopControlPlane = StepBase<"stop-control-plane">;

export const stopControlPlane: StepKind<StopControlPlane> = {
  kind: "stop-control-plane",
  risk: "restart",
  actsOn: "host",
  timeoutMs: 60_000,
  title: () => "stop the API server, the controller manager and the scheduler",
  effect({ member }, now) {
    const apiServer = now.members[member]?.apiServer === "unknown" ? "unknown" : "no";
    return withMember(now, member, { controlPlane: "stopped", apiServer });
  },
  run: ({ member }, { world }) => world.host(member).act([{ do: "stop-control-plane" }]),
};
