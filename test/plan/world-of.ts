/** Facts and the plan's input for a situation that is described in text. */
import type { Facts, MemberFacts } from "../../src/engine/observe/facts.ts";
import { withMember } from "../../src/engine/observe/facts.ts";
import { converge } from "../../src/engine/plan/converge.ts";
import type { PlanRequest } from "../../src/engine/plan/request.ts";
import { effectOf } from "../../src/engine/steps/kinds.ts";
import { changes, cut } from "../proof/changes.ts";
import { oneWorld, type World } from "../proof/worlds.ts";
import type { State } from "../proof/alphabet.ts";

/** @param members the state of each, as "level; hung; stopped (leads)" */
export function worldOf(name: string, members: string): World {
  const change = changes.find((one) => one.name === name);
  if (change === undefined) throw new Error(`no such change: ${name}`);
  const texts = members.split("; ");
  const states = texts.map((text) => text.replace(" (leads)", "") as State);
  const leader = texts.findIndex((text) => text.endsWith(" (leads)"));
  const size = texts.findIndex((_, count) => castOf(change, count + 1) === texts.length) + 1;
  return oneWorld(change, states, size, leader);
}

function castOf(change: (typeof changes)[number], size: number): number {
  const parts = cut(change, size);
  return parts === undefined ? 0 : size + parts.added.length + (parts.unexpected === undefined ? 0 : 1);
}

/** Differences from a cluster of three members that matches the file and whose leader is b. */
export interface Otherwise {
  readonly members?: string;
  readonly change?: string;
  readonly request?: Partial<PlanRequest>;
  readonly spec?: Partial<PlanRequest["spec"]>;
  readonly facts?: Partial<Facts>;
  /** By member; "all" for each of them. */
  readonly of?: Readonly<Record<string, Partial<MemberFacts>>>;
}

export function otherwise({ members = "level; level (leads); level", change = "none", ...other }: Otherwise): {
  request: PlanRequest;
  facts: Facts;
} {
  const { request, facts } = worldOf(change, members);
  const everywhere = Object.keys(facts.members).map((name) => [name, other.of?.["all"] ?? {}] as const);
  const each = [...everywhere, ...Object.entries(other.of ?? {})];
  return {
    request: { ...request, replaceData: [], ...other.request, spec: { ...request.spec, ...other.spec } },
    facts: each.reduce((now, [name, part]) => withMember(now, name, part), { ...facts, ...other.facts }),
  };
}

/** What the next run observes after one was killed after `count` stages; the findings of that run's steps are lost. */
export function killedAfter(
  count: number,
  { request, facts }: { request: PlanRequest; facts: Facts },
  of: Readonly<Record<string, Partial<MemberFacts>>> = {},
): { request: PlanRequest; facts: Facts } {
  const { stages } = converge(request, facts, []);
  const steps = stages.slice(0, count).flatMap((stage) => stage.steps);
  const left: Facts = { ...steps.reduce((now, step) => effectOf(step, now), facts), found: undefined };
  return { request, facts: Object.entries(of).reduce((now, [name, part]) => withMember(now, name, part), left) };
}
