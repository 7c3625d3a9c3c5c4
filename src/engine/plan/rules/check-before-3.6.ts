/** Checks before the first member starts 3.6, which reads the members from the v3 store, as no earlier line does. */
import { factsAbout, type Facts } from "../../observe/facts.ts";
import { releasePath } from "../../observe/question.ts";
import { lineOf } from "../../../base/versions/versions.ts";
import { floorOf, goalOf, nextHop, runningVersions, isComplete } from "../goal-version.ts";
import type { Rule, PlanRequest } from "../request.ts";
import { firstOf } from "./reliable-members.ts";

const [before, line] = ["3.5", "3.6"];

/** The first step of the hop: a 3.6 member with wrong members in its v3 store rejects the others permanently. */
export const compareMembers: Rule = (request, now) =>
  now.found?.comparedFor === line ? undefined : comparison(request, now);

/** Repeated right before the first member starts 3.6: somebody may have changed the members since. */
export const compareAgain: Rule = (request, now) =>
  now.found?.comparedAgainFor === line ||
  request.spec.members.some((one) => lineOf(goalOf(request, now, one).version) !== line)
    ? undefined
    : comparison(request, now, true);

function comparison(request: PlanRequest, now: Facts, again?: true): ReturnType<Rule> {
  if (!isComplete(request, now)) return undefined;
  if (lineOf(floorOf(request, now)) !== before || lineOf(nextHop(request, now)) !== line) return undefined;
  // Once a member runs 3.6, there is nothing left to compare.
  if (runningVersions(now).some((version) => lineOf(version) === line)) return undefined;
  const members = request.spec.members.map(({ name }) => name);
  return {
    title: `check${again === true ? " again" : ""} that each database has the right member list for etcd ${line}`,
    steps: [{ kind: "compare-members", member: firstOf(request.spec), line, again, members }],
  };
}

/**
 * Look for data of the v2 API right before a member gets the unit that starts 3.6. By then the member has taken a
 * snapshot: keys that were removed long ago are no longer in its log, and existing keys are in the snapshot, where
 * every etcdutl that supports the check finds them.
 */
export const checkV2Store: Rule = (request, now) => {
  // etcd's own setting to skip this check.
  if (request.spec.etcd.settings["v2-deprecation"] === "write-only-skip-check") return undefined;
  const steps = request.spec.members.flatMap((member) => {
    const { version, reachable } = factsAbout(now, member);
    if (reachable !== "yes" || lineOf(version) !== before) return [];
    if (now.found?.withoutV2?.includes(member.name) === true || lineOf(goalOf(request, now, member).version) !== line)
      return [];
    const { data, state } = member.paths;
    const etcdutl = `${releasePath(member, version)}/etcdutl`;
    const step = { kind: "check-v2-store" as const, member: member.name, version, etcdutl, data };
    return [{ ...step, wal: member.paths.walDir, state }];
  });
  return { title: `check that ${line} can start from the data on disk`, steps };
};
