/**
 * Checks plans that stop or remove a cluster: they cover every reachable host, and remove no data of a running process.
 */
import { converge } from "../../src/engine/plan/converge.ts";
import type { Facts, MemberFacts } from "../../src/engine/observe/facts.ts";
import type { World } from "./worlds.ts";

export const endings = ["stopped", "absent"] as const;

type Ending = (typeof endings)[number];

/** @returns the errors of the plan for this goal */
export function judgeEnding({ request, facts }: World, goal: Ending): string[] {
  const changed = { ...request, goal, hops: [request.version] };
  const { stages, after } = converge(changed, facts, []);
  const found = new Set<string>();
  const running = new Set(names(facts, ({ process }) => process === "up"));
  for (const { steps } of stages)
    for (const { kind, member } of steps) {
      if (facts.members[member]?.reachable !== "yes") found.add(`${kind} on an unreachable host`);
      if (kind === "stop-member") running.delete(member);
      else if (kind !== "remove-files") found.add(`${kind} is not needed for this goal`);
      else if (goal !== "absent") found.add("removes files although the goal is only to stop");
      else if (running.has(member)) found.add("removes the data of a running process");
    }
  for (const name of running) found.add(`a process still runs on a reachable host: ${facts.members[name]?.membership}`);
  if (goal === "absent")
    for (const name of names(after, hasFiles)) found.add(`files are left: ${after.members[name]?.membership}`);
  if (converge(changed, after, []).stages.length > 0) found.add("planning again finds more steps");
  return [...found];
}

const names = ({ members }: Facts, is: (member: MemberFacts) => boolean): string[] =>
  Object.entries(members)
    .filter(([, member]) => member.reachable === "yes" && is(member))
    .map(([name]) => name);

const hasFiles = ({ data, unit, trust, marker, releases }: MemberFacts): boolean =>
  data !== "absent" || unit !== "absent" || trust !== "none" || marker !== "no" || Object.keys(releases).length > 0;
