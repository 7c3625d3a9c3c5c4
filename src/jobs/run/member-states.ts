/** How each member is left, by a new observation. */
import { QuorateError } from "../../base/errors/errors.ts";
import { factsOf } from "../../engine/observe/facts-of.ts";
import type { MemberFacts } from "../../engine/observe/facts.ts";
import { observe } from "../../engine/observe/observe.ts";
import type { HostSite } from "../../world/upkeep-world.ts";

export interface MemberState {
  readonly name: string;
  /** running: it has a process, and does not serve. failed: it exits, or cannot start. */
  readonly process: "serving" | "running" | "failed" | "stopped" | "unknown";
  readonly role: "voter" | "learner" | "not listed" | "unknown";
  /** other: of another cluster, or of a member that was removed. */
  readonly data: "own" | "other" | "none" | "unknown";
}

const processes = { up: "running", failed: "failed", stopped: "stopped", unknown: "unknown" } as const;
const kindsOfData = { ours: "own", foreign: "other", absent: "none", unknown: "unknown" } as const;

/** @returns undefined when nothing can be observed, since the failure that is to be reported matters more */
export async function memberStates({ spec, world }: HostSite): Promise<MemberState[] | undefined> {
  try {
    const [observation, formed] = await Promise.all([observe(spec, world, []), world.ledger.formed()]);
    const { members } = factsOf(spec, observation, [], formed);
    return spec.members.flatMap(({ name }) => (members[name] === undefined ? [] : [stateOf(name, members[name])]));
  } catch (error) {
    if (error instanceof QuorateError) return undefined;
    throw error;
  }
}

function stateOf(name: string, { serving, process, listed, learner, data }: MemberFacts): MemberState {
  const ofListed = learner ? "learner" : "voter";
  const ofUnlisted = listed === "absent" ? "not listed" : "unknown";
  return {
    name,
    process: serving === "yes" ? "serving" : processes[process],
    role: listed === "started" || listed === "unstarted" ? ofListed : ofUnlisted,
    data: kindsOfData[data],
  };
}
