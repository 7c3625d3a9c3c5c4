import { withMember } from "../observe/facts.ts";
import type { StepBase, StepKind } from "./step.ts";
import { stopMember } from "./stop-member.ts";
import { clientUnitsOf } from "../../cluster-file/clients/listed-client.ts";
import { writable } from "./needs.ts";

/** Stop a member so that a reboot does not start it again. */
export interface DisableMember extends StepBase<"disable-member"> {
  readonly unit: string;
  /** Path of its bootstrap settings, with which it could start without data. */
  readonly bootstrap: string;
  /** False for a local member, which nothing starts at boot. */
  readonly supervised: boolean;
}

export const disableMember: StepKind<DisableMember> = {
  kind: "disable-member",
  risk: "restart",
  actsOn: "host",
  needs: () => writable("unit", "state"),
  changes: () => ["process"],
  process: "stops",
  disturbs: () => ({ kind: "stop" }),
  timeoutMs: 60_000,
  title: () => "stop etcd, and keep it from starting again",
  effect: (step, now) =>
    withMember(
      stopMember.effect({ ...step, kind: "stop-member" }, now),
      step.member,
      step.supervised ? { enabled: "no" } : {},
    ),
  // Without a quorum etcd waits for requests that cannot end; what it has acknowledged is on its disk.
  run: ({ member, unit, bootstrap }, { spec, world }) =>
    world.host(member).act([
      { do: "disable", unit },
      { do: "remove", path: bootstrap },
      { do: "stop", unit, graceSeconds: 0.3, clientUnits: clientUnitsOf(spec) },
    ]),
};
