import { clientUnitsOf } from "../../cluster-file/clients/listed-client.ts";
import { withMember } from "../observe/facts.ts";
import { installing, withUnit } from "./install-unit.ts";
import { filesIn, machine, trust, writable } from "./needs.ts";
import { relocate, relocated, relocationText, type Relocating } from "./relocation.ts";
import type { StepBase, StepKind } from "./step.ts";

/**
 * Move the data of a member that does not run, or give it to another user, and install the unit that fits it. For a
 * member that runs, its restart does the same.
 */
export interface MoveData extends StepBase<"move-data">, Relocating {
  readonly unit: string;
  /** False when only its keys change their owner, as for a member that has yet to join. */
  readonly hasData: boolean;
}

export const moveData: StepKind<MoveData> = {
  kind: "move-data",
  risk: "data",
  actsOn: "host",
  needs: () => [machine, trust, ...filesIn("unit"), ...writable("data")],
  timeoutMs: 60_000,
  disturbs: () => ({ kind: "stop" }),
  writes: ({ file }) => [file],
  title: ({ relocation }) => relocationText(relocation),
  effect(step, now) {
    const moved = withUnit(step.member, step.file, relocated(step.member, step.relocation, now));
    return step.hasData ? withMember(moved, step.member, { data: "ours" }) : moved;
  },
  async run(step, context) {
    // A member that crash-loops is between two starts.
    const stop = { do: "stop", unit: step.unit, graceSeconds: 30, clientUnits: clientUnitsOf(context.spec) } as const;
    await relocate(step, context, { stop: [stop], resume: [] });
    await context.world.host(step.member).act(installing(step.unit, step.file, context.spec));
  },
};
