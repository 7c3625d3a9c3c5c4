import { withMember } from "../observe/facts.ts";
import type { StepBase, StepKind } from "./step.ts";
import { stage, type Staging } from "./new-data.ts";
import { filesIn, room } from "./needs.ts";

/** Put restored data that was made on this machine beside a member's own. */
export interface SendData extends StepBase<"send-data">, Staging {}

export const sendData: StepKind<SendData> = {
  kind: "send-data",
  risk: "none",
  actsOn: "host",
  needs: () => [...filesIn(), room("data", "snapshot")],
  changes: () => [],
  timeoutMs: 30_000,
  title: ({ staged }) => `put the new data into ${staged.join(" and ")}`,
  effect: ({ member, note }, now) => withMember(now, member, { staged: note.text }),
  run: (step, context) => stage(step, context.newData, context),
};
