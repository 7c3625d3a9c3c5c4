/** The facts after a run was interrupted in a stage, or after one more member was lost during a plan. */
import type { Facts, MemberFacts } from "../../src/engine/observe/facts.ts";
import type { Plan } from "../../src/engine/plan/plan.ts";
import { effectOf } from "../../src/engine/steps/kinds.ts";
import { unknownHost } from "../../src/engine/observe/host-facts.ts";
import { hasQuorum } from "./live.ts";
import { liveOf } from "./worlds.ts";

export interface Interruption {
  readonly what: string;
  readonly facts: Facts;
  /** No member was lost, so the next run must reach the same end. */
  readonly nothingLost: boolean;
}

const silent = {
  peer: "unknown",
  serving: "no",
  version: "",
  storage: "",
  caughtUp: "no",
  connected: "no",
  leader: false,
} as const;

const losses: Readonly<Record<string, (member: MemberFacts) => MemberFacts>> = {
  dead: (member) => ({ ...member, ...unknownHost, ...silent, reachable: "no" }),
  "without its disk": (member) => ({ ...member, ...silent, process: "stopped", config: "", data: "absent" }),
};

/** For every step boundary of a plan: the run is interrupted there, or one more member is lost. */
export function* interruptions({ before, stages }: Plan): Generator<Interruption> {
  let now = before;
  for (const [index, { steps }] of stages.entries()) {
    for (const [position, step] of steps.entries()) {
      now = effectOf(step, now);
      const what = `after step ${position + 1} of stage ${index + 1}`;
      const seen = step.kind === "update-member" && position < steps.length - 1 ? cutOff(now, step.member) : now;
      if (position < steps.length - 1) yield { what, facts: seen, nothingLost: true };
      for (const [name, member] of Object.entries(now.members)) {
        if (member.listed === "absent" || member.serving !== "yes") continue;
        for (const [how, lose] of Object.entries(losses)) {
          if (how === "without its disk" && member.reachable !== "yes") continue;
          const facts = without(seen, name, lose);
          if (facts !== undefined) yield { what: `${what}, ${name} ${how}`, facts, nothingLost: false };
        }
      }
    }
  }
}

/** The other members connect to its new address, on which it listens only after its restart. */
const cutOff = (now: Facts, name: string): Facts =>
  withLeader({ ...now, members: change(now, name, (member) => ({ ...member, caughtUp: "no", leader: false })) });

const change = (now: Facts, name: string, how: (member: MemberFacts) => MemberFacts): Facts["members"] =>
  Object.fromEntries(
    Object.entries(now.members).map(([other, member]) => [other, other === name ? how(member) : member]),
  );

/** @returns undefined when too few members are left for a quorum */
function without(now: Facts, name: string, lose: (member: MemberFacts) => MemberFacts): Facts | undefined {
  const facts = { ...now, members: change(now, name, lose) };
  return hasQuorum(Object.values(facts.members).map(liveOf)) ? withLeader(facts) : undefined;
}

function withLeader(facts: Facts): Facts {
  if (Object.values(facts.members).some(({ leader }) => leader)) return facts;
  const next = Object.entries(facts.members).find(([, member]) => liveOf(member).voter && member.caughtUp === "yes");
  return next === undefined
    ? facts
    : { ...facts, members: change(facts, next[0], (member) => ({ ...member, leader: true })) };
}
