import { silent, withMember } from "../observe/facts.ts";
import type { StepBase, StepKind } from "./step.ts";
import { clientUnitsOf } from "../../cluster-file/clients/listed-client.ts";

/** Stop the process: SIGTERM, a grace period in which a leader transfers leadership, then SIGKILL. The data stays. */
export interface StopMember extends StepBase<"stop-member"> {
  readonly unit: string;
  /** 15 by default. */
  readonly graceSeconds?: number;
}

export const stopMember: StepKind<StopMember> = {
  kind: "stop-member",
  risk: "restart",
  actsOn: "host",
  needs: () => [],
  changes: () => ["process"],
  process: "stops",
  disturbs: () => ({ kind: "stop" }),
  timeoutMs: 60_000,
  title: () => "stop etcd",
  effect: (step, now) => withMember(now, step.member, { process: "stopped", config: "", peer: "unknown", ...silent }),
  run({ member, unit, graceSeconds = 15 }, { spec, world, stopsMembers }) {
    const manner = stopsMembers === true ? { isFinal: true } : { clientUnits: clientUnitsOf(spec) };
    return world.host(member).act([{ do: "stop", unit, graceSeconds, ...manner }]);
  },
};
