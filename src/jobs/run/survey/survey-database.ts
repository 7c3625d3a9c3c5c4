/** Add to a survey what maintaining the database needs. Only the members' API is asked. */
import { specBehind, type Connection } from "../../../cluster-file/connection.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import { wasFound } from "../../../cluster-file/target.ts";
import { factsOf } from "../../../engine/observe/facts-of.ts";
import { ifEtcdFails } from "../../../adapters/etcd/cluster.ts";
import { isFragmented, isTight, type DefragThreshold } from "../../../engine/observe/database.ts";
import { endpointsIn, servingIn, servingUrl } from "../../../engine/observe/observation.ts";
import { compareHashes, judgeHashes, type HashComparison } from "../../../engine/observe/hashes.ts";
import { noUpkeep, type Upkeep } from "../../../engine/plan/upkeep.ts";
import { safeRevision } from "./safe-revision.ts";
import type { Survey } from "./survey.ts";
import type { World } from "../../../world/world.ts";

export interface DatabaseSurveyOptions extends Pick<Upkeep, "removedFirst"> {
  readonly force?: boolean;
  /** Replaces the usual threshold for defragmenting. */
  readonly threshold?: DefragThreshold;
  /** Number of the newest revisions to keep. */
  readonly keep?: bigint;
  /** Revision up to which to compact. */
  readonly revision?: bigint;
  /** Compact also at a revision that cannot be read, and so may be a rewrite. */
  readonly acceptsUnread?: boolean;
  /** Name of the member to rebuild. */
  readonly rebuild?: string;
}

type Api = Pick<World, "cluster" | "clock">;

/** Timeout of one request in milliseconds. */
const deadline = 5_000;

/**
 * Changes nothing. The result is reused when the plan is made again under the lock.
 * @throws QuorateError E_USAGE for a revision that has not been written yet, or a member that the file does not name
 */
export async function surveyDatabase<C extends Connection = Spec>(
  surveyed: Survey<C>,
  world: Api,
  options: DatabaseSurveyOptions,
): Promise<Survey<C>> {
  const { force = false, rebuild = "", removedFirst } = options;
  const [history, suspicion] = await Promise.all([
    historyOf(surveyed, world, options),
    rebuild === "" ? undefined : suspicionOf(surveyed, world, rebuild, force),
  ]);
  const files = options.threshold && filesOver(surveyed, options.threshold);
  return {
    ...surveyed,
    ...(suspicion && { ofOthers: suspicion.ofOthers }),
    upkeep: {
      ...noUpkeep,
      force,
      rebuild,
      ...(removedFirst && { removedFirst }),
      ...files,
      ...history,
      ...suspicion?.upkeep,
    },
  };
}

function filesOver({ spec, observation }: Survey<Connection>, threshold: DefragThreshold): Pick<Upkeep, "threshold"> {
  const exceededBy = servingIn(observation.etcd)
    .filter(({ status }) => isFragmented(spec, status, threshold) === "yes")
    .map(({ name }) => name);
  return { threshold: { ...threshold, exceededBy } };
}

async function historyOf(
  { observation, spec }: Survey<Connection>,
  world: Api,
  { keep, revision, acceptsUnread }: DatabaseSurveyOptions,
): Promise<Pick<Upkeep, "compactTo" | "compacted" | "tight" | "rewrites"> | undefined> {
  if (keep === undefined && revision === undefined) return undefined;
  const serving = spec.members.flatMap((member) => {
    const { name } = member;
    const endpoint = observation.etcd[name];
    const url = servingUrl(observation, member);
    return endpoint?.state === "serving" ? [{ name, url, status: endpoint.status }] : [];
  });
  const newest = serving.reduce((most, { status }) => (status.revision > most ? status.revision : most), 0n);
  if (revision !== undefined && revision > newest)
    throw new QuorateError("E_USAGE", `revision ${revision} has not been written yet; the newest is ${newest}`, {
      expected: `at most ${newest}`,
      found: String(revision),
    });
  const wanted = revision ?? newest - (keep ?? 0n);
  // A learner serves no watch.
  const [asked] = serving
    .filter(({ status }) => !status.isLearner)
    .sort((a, b) => Number(b.status.revision - a.status.revision));
  if (wanted <= 1n || asked === undefined) return { compactTo: "", compacted: false, tight: [] };
  const { revision: to, rewrites } = await safeRevision(world.cluster.member(asked.url), wanted, { acceptsUnread });
  if (to === undefined) return { compactTo: "", compacted: false, tight: [], rewrites };
  const statuses = await Promise.all(
    serving.map(({ url }) => world.cluster.member(url).isCompacted(to, deadline).catch(ifEtcdFails(false))),
  );
  const compacted = statuses.length > 0 && statuses.every(Boolean);
  const tight = compacted ? serving.filter(({ status }) => isTight(status)).map(({ name }) => name) : [];
  return { compactTo: String(to), compacted, tight, rewrites };
}

interface Suspicion {
  readonly upkeep: Pick<Upkeep, "condemned" | "cleared" | "doubt">;
  readonly ofOthers: HashComparison;
}

async function suspicionOf(
  { spec, observation }: Survey<Connection>,
  world: Api,
  rebuild: string,
  force: boolean,
): Promise<Suspicion> {
  if (!spec.members.some(({ name }) => name === rebuild))
    throw new QuorateError("E_USAGE", `the cluster has no member ${rebuild}`, {
      expected: spec.members.map(({ name }) => name).join(", "),
      found: rebuild,
    });
  const { members } = endpointsIn(spec, observation);
  const others = members.filter(({ name }) => name !== rebuild && observation.etcd[name]?.state === "serving");
  const all = await compareHashes({ members }, world.cluster, world.clock);
  const rest = narrowedTo(others, all) ?? (await compareHashes({ members: others }, world.cluster, world.clock));
  // An alarm may name no member, or the wrong one: the leader reports every member that differs from itself.
  const cleared = all.agreeing;
  const leader = spec.members.find(
    ({ name }) => name !== rebuild && all.odd.includes(name) && leads(observation.etcd[name]),
  );
  const decided = all.majority && !cleared.includes(rebuild);
  const doubt =
    decided && leader !== undefined
      ? `the leader ${leader.name}, whose data it would copy, differs from the majority too: rebuild ${leader.name} first`
      : decided || rest.verdict === "equal"
        ? ""
        : describeDoubt(rest);
  const isCondemned = force || hasNeverStarted({ spec, observation }, rebuild);
  return { upkeep: { condemned: [...all.odd, ...(isCondemned ? [rebuild] : [])], cleared, doubt }, ofOthers: rest };
}

/**
 * Each hash makes a member read its whole database, so those that were read are used again.
 * @returns undefined if another member has answered too, since the hashes may end at its older revision
 */
function narrowedTo(members: readonly { readonly name: string }[], all: HashComparison): HashComparison | undefined {
  const kept = all.members.filter((one) => members.some(({ name }) => name === one.name));
  const isAlone = all.members.every((one) => kept.includes(one) || one.memberId === undefined);
  return isAlone ? judgeHashes(all.revision, kept) : undefined;
}

/** A voter that its owner's script has added, and that does not get as far as joining. */
function hasNeverStarted(
  { spec, observation }: Pick<Survey<Connection>, "spec" | "observation">,
  name: string,
): boolean {
  const found = wasFound(spec) ? specBehind(spec) : undefined;
  const { listed, learner, serving } = (found && factsOf(found, observation, [], undefined).members[name]) ?? {};
  return listed === "unstarted" && learner === false && serving !== "yes";
}

const leads = (endpoint: Survey["observation"]["etcd"][string] | undefined): boolean =>
  endpoint?.state === "serving" && endpoint.status.leaderId === endpoint.status.memberId;

function describeDoubt({ verdict, members }: HashComparison): string {
  if (members.length === 0) return "no other member serves, so there is no source for the data";
  if (verdict === "open") {
    const reasons = members.flatMap(({ name, why }) => (why === undefined ? [] : [`${name}: ${why}`]));
    return ["the other members could not be compared with each other", ...reasons].join("; ");
  }
  return "the other members do not have the same data either, so it is unknown which is right";
}
