/** Surveys one member, and finds damage in its data. Changes nothing. */
import type { RaftLog } from "../../adapters/etcd/wal/raft-log.ts";
import type { MemberSpec } from "../../cluster-file/spec.ts";
import { wasFound } from "../../cluster-file/target.ts";
import { mayHaveWrites, type Damage } from "../copies/copy.ts";
import { membersOf } from "../copies/rank.ts";
import { identityOnDisk, otherOwner } from "../observe/data-owner.ts";
import { beganEmpty, hasIdsOfSettings, isFounder, mayBeFoundedAnew } from "../observe/founded-anew.ts";
import { reachableHost, servingIn, servingUrl } from "../observe/observation.ts";
import { removedBy } from "../observe/recovery-record.ts";
import type { DataIdentity } from "../../data/lineage/identity.ts";
import { MemberFiles } from "../../data/salvage/member-files.ts";
import type { World } from "../../world/world.ts";
import { readFiles } from "./read-files.ts";
import { storeByApi } from "./read-store.ts";
import { isRunning, versionOf, type Situation } from "./situation.ts";
import type { OpenStore, OpenSurvivor } from "./survivor.ts";
import { isLoneCopy, readLoneCopy } from "./read-lone-copy.ts";
import { workplaceOf } from "./workplace.ts";

/** @param copy where on this machine its database may be put @throws QuorateError E_HOST_*, E_SNAPSHOT */
export async function readSurvivor(
  situation: Situation,
  world: World,
  member: MemberSpec,
  copy: string,
): Promise<OpenSurvivor> {
  const { spec, observation, facts, options } = situation;
  const { name, peer } = member;
  const answer = servingIn(observation.etcd).find((one) => one.name === name);
  const found: OpenSurvivor = {
    ...(await readMember(situation, world, member, copy)),
    clusterId: identityOnDisk(observation, name).clusterId ?? answer?.status.clusterId,
    isListed: facts.members[name]?.listed === "started",
    isFormer: facts.members[name]?.membership === "former",
    leads: facts.members[name]?.leader,
  };
  // Without a log, only the database says whose data this is.
  const id = found.id ?? found.store?.members.findLast(({ peerUrls }) => peerUrls.includes(peer.url))?.id;
  const removed = facts.recovery === undefined ? [] : removedBy(facts.recovery);
  const isOld = facts.members[name]?.old === true || removed.includes(id ?? "");
  if (isOld && options.from !== name) {
    const leftAt = facts.recovery && BigInt(facts.recovery.revision);
    return { ...found, id, leftAt, damage: { kind: "removed", detail: "its data is from before a recovery" } };
  }
  const owner = facts.members[name]?.dataOf ?? otherOwner(spec, observation, name, found.store?.members ?? []);
  // Any other damage keeps it from being started as well.
  if (owner === undefined || (found.damage?.kind ?? "torn-wal") !== "torn-wal") return { ...found, id };
  return { ...found, id, damage: { kind: "misplaced", detail: `its log has the ID of ${owner}` } };
}

const identityOf = (store: OpenStore | undefined): DataIdentity =>
  store === undefined
    ? {}
    : { revision: store.revision, raftIndex: store.consistentIndex, kubeSystem: store.kubeSystem?.() };

/** The first term of a cluster has no leader, and no other entries than those of its members. */
const hasOnlyBootstrapped = ({ log, store }: Pick<OpenSurvivor, "store"> & { readonly log: RaftLog }): boolean =>
  log.lastTerm === 1n && !mayHaveWrites(log) && store !== undefined && store.revision <= 1n;

const keptAside = "what clients wrote there is only kept on its node";

async function readMember(situation: Situation, world: World, member: MemberSpec, copy: string): Promise<OpenSurvivor> {
  const { observation, facts, hasQuorum, options } = situation;
  const { name, paths } = member;
  const data = reachableHost(observation, name)?.data;
  const endpoint = observation.etcd[name];
  const serving = endpoint?.state === "serving" ? endpoint : undefined;
  const known = { name, id: data?.kind === "member" ? data.memberId : serving?.status.memberId };
  const damaged = (kind: Damage["kind"], detail: string): OpenSurvivor => ({ ...known, damage: { kind, detail } });
  if (data?.kind === "absent" || data?.kind === "empty") return damaged("lost-disk", `nothing is in ${paths.data}`);
  if (options.replaceData?.includes(name) === true && serving === undefined)
    return damaged("lost-disk", "it is given up with --replace-data");
  const isOfOtherCluster = data?.kind === "member" && data.clusterId !== facts.formed;
  if (isFounder(endpoint)) return damaged("founded-anew", keptAside);
  // What a member serves was judged when it was observed.
  const isSuspect = serving === undefined && mayBeFoundedAnew(situation.spec, observation, member);
  const hasOwnIds = hasIdsOfSettings(situation.spec, observation, member, facts.formed);
  const api = world.cluster.member(servingUrl(observation, member));
  const served = serving?.listing === undefined ? undefined : storeByApi(api, serving, hasQuorum);
  // With a quorum, the files of a running member change while they are read.
  if (data === undefined || (hasQuorum && isRunning(situation, name) && !(isSuspect && isOfOtherCluster) && !hasOwnIds))
    return { ...known, store: await served };
  const files = new MemberFiles(world.host(name), member, hasQuorum ? undefined : situation.copies);
  const isStopped = facts.members[name]?.process !== "up";
  const lastIndex = async (): Promise<bigint> =>
    isStopped || served !== undefined ? 0n : (await files.readLogEnd()).lastIndex;
  const before = await lastIndex();
  const version = versionOf(situation, name);
  const reading = { files, version, served, copy, isStopped, mends: situation.mends };
  // Whether data has begun anew shows only in all of its keys and entries.
  const isBrief = situation.readsBriefly === true && !hasQuorum && !isSuspect && isLoneCopy(situation, name);
  const leavesDatabase =
    situation.leavesDatabase === true && served === undefined && workplaceOf(situation, member, version) !== undefined;
  const found = await (isBrief ? readLoneCopy(situation, reading, leavesDatabase) : readFiles(reading));
  if (situation.isSupposed === true && found.damage?.kind === "torn-wal")
    return { ...known, ...found, damage: undefined };
  const listed = found.log && membersOf({ ...found, name, id: known.id ?? "", log: found.log });
  const isOnItsOwn = isOfOtherCluster || listed?.length === 1;
  // Data that was moved to a new disk is young too. Only its database tells, and no other member has a copy.
  const isUndecided = situation.spec.members.length === 1 && found.store === undefined;
  if (isSuspect && isOnItsOwn && !isUndecided && beganEmpty(observation, name, identityOf(found.store)))
    return damaged("founded-anew", keptAside);
  if (serving === undefined && wasFound(situation.spec) && hasOnlyBootstrapped(found))
    return { name, id: undefined, damage: { kind: "lost-disk", detail: "it was started on an empty directory" } };
  if (hasOwnIds) return { ...known, ...found, damage: { kind: "removed", detail: "its data is of another cluster" } };
  // Files that change while they are read look damaged, and a working cluster would look lost.
  return (await lastIndex()) === before ? { ...known, ...found } : { ...known, writing: true };
}
