import { withFindings } from "../observe/facts.js";
import { restartMember, type RestartMember } from "./restart-member.js";
import type { StepBase, StepKind } from "./step.js";

/** The fault of a drill: SIGKILL for a member, which its host then starts again with the unit that it has. */
export interface KillMember
  extends StepBase<"kill-member">, Pick<RestartMember, "unit" | "config" | "version" | "awaitsApiServer"> {
  /** The role in which the operator has agreed to kill it. */
  readonly role: "leader" | "follower";
  /** kubelet decides when it starts again. */
  readonly isPod?: true | undefined;
}

/** Longer than the `RestartSec` of quorate's units, so that systemd's own restart is part of the drill. */
const downSeconds = 6;

const asRestart = (step: KillMember): RestartMember => ({ ...step, kind: "restart-member", why: "", downtime: false });

export const killMember: StepKind<KillMember> = {
  kind: "kill-member",
  risk: "restart",
  sign: () => "!",
  actsOn: "host",
  guardedBy: ["cluster"],
  process: "restarts",
  timeoutMs: restartMember.timeoutMs,
  title: ({ isPod }) =>
    isPod === true
      ? "kill etcd; kubelet starts it again"
      : `kill etcd; its host starts it again after ${downSeconds} s`,
  guard(step, now) {
    if (now.members[step.member]?.leader === (step.role === "leader"))
      return restartMember.guard?.(asRestart(step), now);
    return { code: "E_DRILL", message: `${step.member} no longer has the role of ${step.role}` };
  },
  effect: (step, now) => withFindings(restartMember.effect(asRestart(step), now), { drilled: step.member }),
  run: ({ member, unit }, { world }) => world.host(member).act([{ do: "kill", unit, downSeconds }]),
};
