/** Finds the connection that a plan would cut. What is broken already may stay broken, so that it can be mended. */
import type { MemberFacts } from "../../observe/facts.ts";
import { isBroken, type NewConnection } from "../../observe/new-connections.ts";
import { isHealthy } from "../../observe/quorum.ts";
import type { Checkpoint } from "./simulate.ts";

export interface Cut {
  readonly connection: NewConnection;
  /**
   * lasting: it is broken at the end of the plan. passing: only on the way. restart: it is broken already, and a restart
   * would end the open connections on which a member still serves.
   */
  readonly kind: "lasting" | "passing" | "restart";
}

/** @param stopsAll the plan stops every member anyway, so only its end counts */
export function firstCut(first: Checkpoint, later: readonly Checkpoint[], stopsAll: boolean): Cut | undefined {
  const brokenAlready = new Set(first.connections.filter(isBroken).map(({ id }) => id));
  const lasting = brokenAtEnd(later.at(-1) ?? first).find(({ id }) => !brokenAlready.has(id));
  if (lasting !== undefined) return { connection: lasting, kind: "lasting" };
  if (stopsAll) return undefined;
  const started = new Set<string>();
  for (const now of later) {
    for (const name of now.started) started.add(name);
    // A member that is cut off already, for example by a new address, has nothing to lose before its restart.
    const takesPart = (name: string): boolean =>
      isRunning(now.facts.members[name]) && (started.has(name) || now.facts.members[name]?.caughtUp !== "no");
    const restarted = now.started.filter((name) => wasHealthy(first.facts.members[name]));
    for (const connection of now.connections) {
      const { id, answer, members } = connection;
      if (answer === "yes") brokenAlready.delete(id);
      if (answer !== "no" || !members.every(takesPart)) continue;
      if (!brokenAlready.has(id)) return { connection, kind: "passing" };
      if (members.some((name) => restarted.includes(name))) return { connection, kind: "restart" };
    }
  }
  return undefined;
}

/** The broken connections between members that are meant to run. */
export const brokenAtEnd = ({ connections, facts }: Checkpoint): NewConnection[] =>
  connections.filter((one) => isBroken(one) && one.members.every((name) => isMeantToRun(facts.members[name])));

const isRunning = (member: MemberFacts | undefined): boolean => member?.process === "up" && member.listed !== "absent";

const isMeantToRun = (member: MemberFacts | undefined): boolean =>
  isRunning(member) || (member?.membership === "desired" && member.data === "ours" && member.listed !== "absent");

const wasHealthy = (member: MemberFacts | undefined): boolean => member !== undefined && isHealthy(member);
