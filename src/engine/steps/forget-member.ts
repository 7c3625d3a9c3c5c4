import { homeOf } from "../../cluster-file/former-members.ts";
import { withFindings } from "../observe/facts.ts";
import type { StepBase, StepKind } from "./step.ts";

/** Stop observing the host of a removed member, because the host will not return. */
export interface ForgetMember extends StepBase<"forget-member"> {
  /** The member's machine and data folder, as `homeOf` returns them for the operator's records. */
  readonly home: string;
}

export const forgetMember: StepKind<ForgetMember> = {
  kind: "forget-member",
  risk: "none",
  sign: () => "-",
  actsOn: "operator",
  guardedBy: ["cluster"],
  timeoutMs: 10_000,
  title: () => "stop observing its host; only `quorate destroy` will connect to it again",
  guard(step, now) {
    if (now.members[step.member]?.listed === "absent") return undefined;
    return { code: "E_MEMBERSHIP", message: `${step.member} is still a member of the cluster` };
  },
  effect: (step, now) =>
    withFindings(now, { forgotten: [...new Set([...(now.found?.forgotten ?? []), step.member])].sort() }),
  async run(step, { world }) {
    const knownMembers = await world.ledger.knownMembers();
    await world.ledger.recordKnownMembers(knownMembers.filter((member) => homeOf(member) !== step.home));
  },
};
