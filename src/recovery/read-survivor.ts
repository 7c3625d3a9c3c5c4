/** Surveys one member, and finds damage in its data. Changes nothing. */
import type { MemberSpec } from "../cluster-file/spec.js";
import type { RaftLog } from "../etcd/wal/raft-log.js";
import { reachableHost, servingUrl } from "../observe/observation.js";
import type { World } from "../world/world.js";
import { logFolder, logOn } from "./host-log.js";
import { storeByApi, storeOnDisk } from "./read-store.js";
import { isRunning, type Situation } from "./situation.js";
import type { Damage, OpenStore, Store, Survivor } from "./survivor.js";

export type OpenSurvivor = Survivor & { readonly store?: OpenStore | undefined };

/** @param copy where on this machine its database may be put @throws QuorateError E_HOST_*, E_SNAPSHOT */
export async function readSurvivor(
  situation: Situation,
  world: World,
  member: MemberSpec,
  copy: string,
): Promise<OpenSurvivor> {
  const { observation, facts, hasQuorum, options } = situation;
  const { name, paths } = member;
  const data = reachableHost(observation, name)?.data;
  const endpoint = observation.etcd[name];
  const serving = endpoint?.state === "serving" ? endpoint : undefined;
  const known = { name, id: data?.kind === "member" ? data.memberId : serving?.status.memberId };
  const damaged = (kind: Damage["kind"], detail: string): OpenSurvivor => ({ ...known, damage: { kind, detail } });
  if (facts.members[name]?.old === true && options.from !== name)
    return damaged("removed", "its data is from before a recovery");
  if (data?.kind === "absent" || data?.kind === "empty") return damaged("lost-disk", `nothing is in ${paths.data}`);
  if (options.replaceData?.includes(name) === true && serving === undefined)
    return damaged("lost-disk", "it is given up with --replace-data");
  const api = world.cluster.member(servingUrl(observation, member));
  const byApi = serving?.listing === undefined ? undefined : storeByApi(api, serving);
  // With a quorum, the files of a running member change while they are read.
  if (data === undefined || (hasQuorum && isRunning(situation, name))) return { ...known, store: await byApi };
  const host = world.host(name);
  const mayWrite = byApi === undefined && facts.members[name]?.process === "up";
  const lastIndex = async (): Promise<bigint> => (mayWrite ? (await logOn(host, logFolder(member), 2)).lastIndex : 0n);
  const before = await lastIndex();
  const log = await logOn(host, logFolder(member));
  const store = await (byApi ?? storeOnDisk(host, paths.data, copy));
  // Files that change while they are read look damaged, and a working cluster would look lost.
  if ((await lastIndex()) !== before) return { ...known, writing: true };
  return "kind" in store ? { ...known, log, damage: store } : { ...known, log, store, damage: damageOf(log, store) };
}

function damageOf({ damage, end, lastIndex, snapshotIndex }: RaftLog, { consistentIndex }: Store): Damage | undefined {
  if (damage?.torn === false || end.segment === "")
    return { kind: "damaged-wal", detail: damage?.what ?? "it has no segment" };
  const applied = `the database has applied entry ${consistentIndex}`;
  if (consistentIndex > lastIndex) return { kind: "torn-wal", detail: `it ends at entry ${lastIndex}, and ${applied}` };
  if (damage !== undefined) return { kind: "torn-wal", detail: damage.what };
  if (consistentIndex >= snapshotIndex) return undefined;
  return { kind: "damaged-database", detail: `the log continues after entry ${snapshotIndex}, and ${applied}` };
}
