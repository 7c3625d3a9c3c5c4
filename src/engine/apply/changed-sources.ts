/** Where to look for the effect of a step. */
import { equal, type MemberFacts } from "../observe/facts.ts";
import type { FactSource } from "../steps/step.ts";

const seenElsewhere: Partial<Record<keyof MemberFacts, FactSource>> = {
  peer: "peer",
  serving: "client",
  version: "client",
  caughtUp: "client",
  fragmented: "client",
  belowQuota: "client",
  connected: "connections",
  corrupt: "cluster",
  storage: "cluster",
  leader: "cluster",
  learner: "cluster",
  listed: "cluster",
  listedPeerUrl: "cluster",
};

/** The sources of the facts that differ between two states of a member; empty when the states are equal. */
export function changedSources(now: MemberFacts | undefined, expected: MemberFacts | undefined): Set<FactSource> {
  const sources = new Set<FactSource>();
  if (now === undefined || expected === undefined) return sources;
  for (const key of Object.keys(expected) as (keyof MemberFacts)[]) {
    if (!equal(now[key], expected[key])) sources.add(seenElsewhere[key] ?? "host");
  }
  return sources;
}
