/** Removes members that will not return from a cluster that has a quorum. It needs only etcd's API. */
import { byHand, quorate } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { hasClusterFile, type MemberEndpoint } from "../../cluster-file/connection.ts";
import { clusterTargetOf } from "../../cluster-file/target.ts";
import { removalLabel } from "../../engine/plan/goals/removed.ts";
import { matchGone } from "../../engine/plan/gone-members.ts";
import { matchProblems } from "../../engine/plan/hazards/gone.ts";
import type { Plan } from "../../engine/plan/plan.ts";
import type { RemoveMember } from "../../engine/steps/remove-member.ts";
import { withAdviceFor } from "../../platforms/of-cluster.ts";
import { lastSaved, openUpkeep } from "../../world/open-upkeep.ts";
import type { Context } from "../connect/context.ts";
import { demandSameName, type NameOptions } from "../run/consent.ts";
import { changeOnEndpoints, type Maintenance } from "../run/maintain.ts";
import type { ChangeOptions } from "../run/options.ts";
import { hasEnded, type ChangeResult } from "../run/result.ts";
import { withoutMembersAt } from "../run/without-members.ts";
import type { RecoverResult } from "./options.ts";
import { findQuorum, foundAddresses, surveyGone, type GoneRequest } from "./survey-gone.ts";

/** `name` is needed to remove a voter. */
export interface RemoveGoneOptions extends ChangeOptions, NameOptions {
  /** Names or IDs. A name never means a member that was found at its listed address, such as a successor. */
  readonly gone: readonly string[];
}

/** @throws QuorateError E_USAGE with a cluster file; E_NOT_CONFIRMED, E_NOT_SERVING, E_AUTH_REFUSED */
export async function removeGone(context: Context, options: RemoveGoneOptions): Promise<ChangeResult> {
  const connection = await context.readConnection();
  if (hasClusterFile(connection))
    throw new QuorateError("E_USAGE", "the cluster file says which members this cluster has", {
      remedies: [byHand`remove or replace the member in the file, and run ${quorate("up")}`],
    });
  demandSameName(connection.name, options);
  const { endpoints, request } = await searchOf(context, options.gone);
  return context.inConnection(async (_, opened) => {
    const quorum = connection.canRepair === true ? await findQuorum(endpoints, opened.cluster, request) : undefined;
    const site = { spec: { ...connection, members: quorum?.endpoints ?? endpoints }, world: openUpkeep(opened) };
    const result = await changeOnEndpoints(context, site, options, jobOf(request)).catch((error: unknown) =>
      Promise.reject(withAdviceFor(connection, error)),
    );
    if (result.report !== undefined && hasEnded(result)) {
      const members = removalsIn(result.plan).map(({ member }) => member);
      options.onEvent?.({ type: "members-removed", members, snapshot: await lastSaved(opened, removalLabel) });
    }
    return result;
  });
}

/** Whether `recover` turns to `removeGone` now. Without a quorum, `--gone` is a statement for the recovery. */
export async function isRemovalDue(
  context: Context,
  gone: readonly string[],
  { warns = false } = {},
): Promise<boolean> {
  if (gone.length === 0) return false;
  const connection = await context.readConnection();
  if (hasClusterFile(connection) || connection.workload?.owner !== undefined) return false;
  if (clusterTargetOf(connection).kind === "endpoints") return true;
  const { endpoints, request } = await searchOf(context, gone);
  const quorum = await context.inConnection((_, { cluster }) => findQuorum(endpoints, cluster, request));
  if (quorum === undefined) return false;
  if (quorum.listsGone || connection.canRepair !== true) return true;
  const { members } = quorum.listing;
  const problems = gone.flatMap((word) => matchProblems(matchGone(word, members, request.found), members));
  if (warns) for (const { message, next } of problems) context.options.warn?.(`${message}; ${next}`);
  return false;
}

interface Search {
  readonly endpoints: readonly MemberEndpoint[];
  readonly request: GoneRequest;
}

async function searchOf(context: Context, words: readonly string[]): Promise<Search> {
  const { members, canRepair } = await context.readConnection();
  if (canRepair !== true) return { endpoints: members, request: { words, found: [] } };
  const spec = await context.readSpec();
  return {
    endpoints: spec.members.map(({ name, client }) => ({ name, client })),
    request: { words, found: await context.inConnection((_, { cluster }) => foundAddresses(spec, cluster)) },
  };
}

const jobOf = (request: GoneRequest): Maintenance => ({
  planning: { goal: "removed" },
  closer: (surveyed, world) => surveyGone(surveyed, world, request),
  question: (cluster) => `Apply this plan to ${cluster}? It removes no voter.`,
  warning(plan) {
    const names = removalsIn(plan).map(({ member }) => member);
    if (names.every((name) => plan.before.members[name]?.learner === true)) return undefined;
    return `This removes ${names.join(", ")} for good from the cluster ${plan.cluster}.`;
  },
});

/** For a `recover` that ends with the removal. */
export function resultOfRemoval(removal: ChangeResult, gone: readonly string[]): RecoverResult {
  const members = removalsIn(removal.plan).map(({ member }) => member);
  const summary = `The member list is not to have ${gone.join(", ")}.`;
  return { ...removal, diagnosis: { case: "member-list", summary, members } };
}

const removalsIn = ({ stages }: Plan): RemoveMember[] =>
  stages.flatMap(({ steps }) => steps).filter((step) => step.kind === "remove-member");

/** The context without the members that the plan has removed, as far as they have no place in which to join again. */
export const afterRemoval = (context: Context, plan: Plan): Context =>
  withoutMembersAt(
    context,
    removalsIn(plan).map(({ peerUrl }) => peerUrl),
  );
