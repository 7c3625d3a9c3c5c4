import { withMember } from "../observe/facts.ts";
import { stopsOn } from "../observe/stop-record.ts";
import { putStops, type StopsFile } from "./note-stop.ts";
import type { StepBase, StepKind } from "./step.ts";

/** Remove from this member's host the records of members that run again, or have left the cluster. */
export interface ForgetStops extends StepBase<"forget-stops">, StopsFile {
  readonly stopped: readonly string[];
}

export const forgetStops: StepKind<ForgetStops> = {
  kind: "forget-stops",
  risk: "none",
  actsOn: "host",
  changes: () => [],
  timeoutMs: 20_000,
  title: ({ stopped }) => `record that ${stopped.join(", ")} may be started again`,
  effect({ member, stopped }, now) {
    const left = now.members[member]?.stopsNoted?.filter((name) => !stopped.includes(name)) ?? [];
    return withMember(now, member, { stopsNoted: left.length === 0 ? undefined : left });
  },
  run(step, { world, hostOf }) {
    const left = stopsOn(hostOf(step.member)).filter(({ member }) => !step.stopped.includes(member));
    return world.host(step.member).act([putStops(step, left)]);
  },
};
