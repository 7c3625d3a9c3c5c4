/** Completes the members that were found on machines from the member list: their peer URLs, and the other members. */
import { QuorateError } from "../../../base/errors/errors.ts";
import { again, byHand } from "../../../base/errors/advice.ts";
import type { Connection } from "../../../cluster-file/connection.ts";
import { memberOnMachine, specOfMachines } from "../../../cluster-file/machines-spec.ts";
import type { MachineMember, Machines } from "../../../cluster-file/machines.ts";
import type { MemberList } from "../../../cluster-file/member-list.ts";
import { MemberFiles } from "../../../data/salvage/member-files.ts";
import { defaultPeerUrl } from "../../../engine/members/bootstrapped.ts";
import { valueOf } from "../discovery/discovered-member.ts";
import { readListOnDisk } from "../discovery/read-disk.ts";
import { settingsOf } from "../../../engine/observe/settings/values.ts";
import { listInLastBackup } from "./last-backup.ts";
import { writtenPeerUrl } from "../../../engine/observe/settings/urls.ts";
import { othersIn } from "./other-members.ts";
import { peerUrlOf, type OwnAddresses, type PeerUrlChoice } from "./peer-url.ts";
import { readMemberList } from "./read-member-list.ts";
import { backupsForRepair } from "../../../world/open-backups.ts";
import { openClusterApi } from "../../../world/open.ts";
import type { Placed } from "./on-machine.ts";
import { earlierLists } from "./records.ts";

type OnMachines = Connection & { readonly machines: Machines; readonly records: string };

/** @throws QuorateError E_ADOPT_LAYOUT, E_HOST_* */
export async function withMachinesListed(
  connection: OnMachines,
  placed: readonly [Placed, ...Placed[]],
  env: NodeJS.ProcessEnv,
): Promise<OnMachines> {
  const initialClusters = placed.map(({ found }) => valueOf(found.member.flags, "initial-cluster"));
  const earlier = await earlierLists(connection.records, initialClusters);
  const memberList = await readList(connection, { placed, earlier, env });
  const lists = memberList === undefined ? earlier : [memberList, ...earlier];
  const hasPeers = placed.length > 1 || (memberList?.members.length ?? 0) > 1;
  const [first, ...rest] = placed;
  const own = [listed(first, lists, hasPeers), ...rest.map((one) => listed(one, lists, hasPeers))] as const;
  const others = othersIn(memberList?.members ?? [], own);
  const members = [...own, ...others].map(({ name, clientUrl: url }) => ({ name, client: { url } }));
  return { ...connection, members, machines: { ...connection.machines, members: own }, others, memberList };
}

interface Reading {
  readonly placed: readonly Placed[];
  readonly earlier: readonly MemberList[];
  readonly env: NodeJS.ProcessEnv;
}

async function readList(connection: OnMachines, { placed, earlier, env }: Reading): Promise<MemberList | undefined> {
  const { machines, records } = connection;
  const api = await openClusterApi(connection);
  const backups = backupsForRepair(specOfMachines(connection, machines, records), { env }, api.cluster);
  async function readStored(names: readonly string[]): Promise<MemberList[]> {
    const onDisks = placed.filter(({ member }) => names.includes(member.name)).map(listOnDisk);
    return (await Promise.all([...onDisks, listInLastBackup(connection, backups)])).flat();
  }
  // The operator has named these hosts as those of one cluster.
  const named: MemberList = {
    source: "settings",
    members: machines.members.map(({ name }) => ({ name, peerUrls: [] })),
  };
  try {
    return await readMemberList(api.cluster, { placed: machines.members, earlier: [...earlier, named], readStored });
  } finally {
    await Promise.allSettled([backups.close(), api.close()]);
  }
}

async function listOnDisk({ host, member, found }: Placed): Promise<MemberList[]> {
  const { data } = found.member;
  if (data.kind === "absent" || data.kind === "empty") return [];
  const stored = await readListOnDisk(new MemberFiles(host, memberOnMachine(member)));
  if (stored === undefined) return [];
  const clusterId = data.kind === "member" ? data.clusterId : undefined;
  return [{ ...stored, source: "data", of: member.name, index: Number(stored.index), clusterId }];
}

function listed(
  { member, found }: Placed,
  lists: readonly MemberList[],
  hasPeers: boolean,
): MachineMember & Pick<PeerUrlChoice, "isSuccessor"> {
  const { data, flags } = found.member;
  const isAloneAtDefault = !hasPeers && lists[0]?.members[0]?.peerUrls.includes(defaultPeerUrl) === true;
  if (isAloneAtDefault) return member;
  const own: OwnAddresses = {
    name: member.name,
    id: data.kind === "member" ? data.memberId : undefined,
    written: writtenPeerUrl(flags),
    settings: settingsOf(flags),
    addresses: found.observed.addresses,
  };
  const { peerUrl, isSuccessor } = peerUrlOf(own, lists);
  if (peerUrl !== undefined || !hasPeers) return { ...member, peerUrl: peerUrl ?? member.peerUrl, isSuccessor };
  // A member that joined again under etcd's default URL could not be reached by the others.
  throw new QuorateError(
    "E_ADOPT_LAYOUT",
    `neither its settings nor the member list have a peer URL of ${member.name}`,
    {
      remedies: [byHand`set --initial-advertise-peer-urls in its settings`, again],
    },
  );
}
