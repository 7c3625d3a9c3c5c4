/**
 * Checks transfers of leadership: at most one per rolling restart, to a restarted member; and the leader restarts last.
 */
import type { Facts } from "../../src/engine/observe/facts.ts";
import { isVoter } from "../../src/engine/observe/quorum.ts";
import type { Step } from "../../src/engine/steps/kinds.ts";
import type { WalkedStep } from "./walk.ts";

/** A rolling restart: successive restarts without a change of members or of the version in between. */
interface Roll {
  readonly version: string;
  transfers: number;
  newLeader: string | undefined;
  led: boolean;
}

export function judgeLeaders(path: readonly WalkedStep[]): string[] {
  const found: string[] = [];
  let roll: Roll | undefined;
  for (const [index, { step, now }] of path.entries()) {
    if (step.kind === "restart-member") {
      if (roll === undefined || roll.version !== rollOf(step))
        roll = { version: rollOf(step), transfers: 0, newLeader: undefined, led: false };
      if (roll.led) found.push("a member is restarted after the leader");
      if (roll.newLeader === step.member)
        found.push("leadership is transferred to a member that has yet to be restarted");
      const leads = now.members[step.member]?.leader === true;
      if (leads && !step.downtime && hasOtherCandidate(now, step.member))
        found.push("the leader is restarted without a transfer of leadership");
      if (leads || roll.newLeader !== undefined) roll.led = true;
    } else if (step.kind === "move-leader") {
      const next = path[index + 1]?.step;
      if (next?.kind === "restart-member" || next?.kind === "update-member") {
        const version = next.kind === "restart-member" ? rollOf(next) : (roll?.version ?? "");
        if (roll === undefined || roll.version !== version)
          roll = { version, transfers: 0, newLeader: undefined, led: false };
        roll.transfers += 1;
        roll.newLeader = step.to;
        if (roll.transfers > 1) found.push("leadership is transferred twice in one rolling restart");
      }
      if (next?.member !== step.member && step.drill !== true) found.push("leadership is transferred without need");
    } else if (step.kind === "remove-member") {
      if (now.members[step.member]?.leader === true && hasOtherCandidate(now, step.member))
        found.push("the leader is removed without a transfer of leadership");
      roll = undefined;
    } else if (step.kind === "promote-member") roll = undefined;
  }
  return found;
}

/** A restart to take a snapshot before an upgrade is not part of the rolling restart before it. */
const rollOf = ({ version, why }: Extract<Step, { kind: "restart-member" }>): string =>
  why.includes("take a snapshot") ? `${version} with a snapshot` : version;

/** Whether another member can lead. */
const hasOtherCandidate = (now: Facts, name: string): boolean =>
  Object.entries(now.members).some(
    ([other, member]) => other !== name && isVoter(member) && member.serving === "yes" && member.caughtUp === "yes",
  );
