/** The operator's records of members that were found on machines. */
import { hostname } from "node:os";
import { openLedger } from "../../../adapters/records/folder-ledger.ts";
import { digestOf } from "../../../base/files/digest.ts";
import { clusterFolder } from "../../../base/files/user-state-folder.ts";
import { defaultName } from "../../../cluster-file/connection-to.ts";
import { initialMembers } from "../../../cluster-file/flags/initial-cluster.ts";
import type { MemberEntry, MemberList } from "../../../cluster-file/member-list.ts";
import type { MachineMember } from "../../../cluster-file/machines.ts";

/** They belong to the member's place, since a restore gives the cluster another ID. The directory may not exist. */
export function recordsOf({ place: { machine }, state }: MachineMember, env: NodeJS.ProcessEnv): string {
  const host = machine.kind === "ssh" ? `${machine.host}:${machine.port ?? 22}` : hostname();
  return clusterFolder(env, `${defaultName}-${digestOf(`${host} ${state}`).slice(0, 8)}`);
}

/** The members at the beginning of the last repair. A member whose data it has set aside may know them no more. */
export async function recordedMembers(records: string): Promise<MemberEntry[]> {
  const members = await openLedger(records).knownMembers();
  return members.map(({ name, client, peer }) => ({ name, peerUrls: [peer.url], clientUrls: [client.url] }));
}

/** The list of the last repair, and those with which the members were first started. */
export async function earlierLists(
  records: string,
  initialClusters: readonly (string | undefined)[],
): Promise<MemberList[]> {
  const written = initialClusters.map((text): MemberList => ({ source: "settings", members: initialMembers(text) }));
  return [{ source: "record", members: await recordedMembers(records) }, ...written];
}
