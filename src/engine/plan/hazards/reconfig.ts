/**
 * etcd's strict reconfiguration check refuses a new member, even a learner, while too few voters are connected
 * (mayAddMember in server/etcdserver). Its rules for a removal and a promotion follow from the guards of those steps.
 */
import { again, byHand, namesText, onlyIf, quorate, withFile, withoutFile } from "../../../base/errors/advice.ts";
import { compareVersions, lineOf } from "../../../base/versions/versions.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import type { Facts } from "../../observe/facts.ts";
import { readListing } from "../../observe/member-list.ts";
import { servingIn } from "../../observe/observation.ts";
import { isLive, isVoter, quorumOf } from "../../observe/quorum.ts";
import { effectOf } from "../../steps/kinds.ts";
import type { HazardContext } from "../hazards.ts";
import { refuse, type Plan, type Problem } from "../plan.ts";

/** Earlier versions need every voter (etcd-io/etcd#21667, #21669). Later ones count the new member as one that is down. */
export function votersNeededToAdd(voters: number, version: string): number {
  const isRelaxed = compareVersions(version, lineOf(version) === "3.5" ? "3.5.30" : "3.6.11") >= 0;
  return isRelaxed ? Math.min(voters, quorumOf(voters + 1)) : voters;
}

export function reconfigHazards(context: HazardContext, { before, stages }: Plan): Problem[] {
  if (String(context.spec.etcd.settings["strict-reconfig-check"]) === "false") return [];
  let now = before;
  for (const step of stages.flatMap(({ steps }) => steps)) {
    const problem = step.kind === "add-member" ? refusalToAdd(context, step.member, now) : undefined;
    if (problem !== undefined) return [problem];
    now = effectOf(step, now);
  }
  return [];
}

function refusalToAdd(context: HazardContext, added: string, now: Facts): Problem | undefined {
  const voters = Object.entries(now.members).filter(([, member]) => isVoter(member));
  const version = voters.find(([, { leader }]) => leader)?.[1].version || context.version;
  const down = voters
    .filter(([name, member]) => !isLive(member) && (member.reachable === "yes" || isDisconnected(context, name)))
    .map(([name]) => name);
  if (down.length === 0) return undefined;
  const needed = votersNeededToAdd(voters.length, version);
  if (voters.length - down.length >= needed) return undefined;
  const names = namesText(down);
  const gone = down.flatMap((name) => ["--gone", idOf(context, name) ?? name]);
  const removals = [
    withFile(byHand`take ${names} out of the cluster file, and run ${quorate("up")}`),
    withoutFile(byHand`run ${quorate("recover", ...gone)}`),
  ];
  const advice = adviceFor(
    context.spec,
    byHand`bring ${names} back`,
    again,
    ...removals.map((remedy) => onlyIf("that is impossible", remedy)),
  );
  const message = `etcd ${version} adds ${added} only while ${needed} of ${voters.length} voters are connected, which needs ${names}`;
  return refuse("E_CHANGE_REFUSED", down[0], message, advice);
}

function idOf({ spec, observation }: HazardContext, name: string): string | undefined {
  const { entries, unexpectedMembers } = readListing(spec, observation);
  return (entries.get(name) ?? unexpectedMembers.get(name))?.id;
}

/** A member that this machine cannot reach may be well, so only the reports of its peers count. */
function isDisconnected(context: HazardContext, name: string): boolean {
  const id = idOf(context, name);
  const reports = servingIn(context.observation.etcd).flatMap(({ links }) => (links === undefined ? [] : [links]));
  return reports.length > 0 && !reports.flat().some(({ to, active }) => to === id && active);
}
