/** Members that were found on machines → the connection whose spec repairs them. Changes nothing. */
import type { Host } from "../../adapters/host/host.js";
import { byHand, quorate } from "../../base/errors/advice.js";
import { QuorateError } from "../../base/errors/errors.js";
import { versionOfImage } from "../../base/versions/image.js";
import type { Connection } from "../../cluster-file/connection.js";
import { initialMembers } from "../../cluster-file/flags/initial-cluster.js";
import { memberOnMachine } from "../../cluster-file/machines-spec.js";
import type { HostsRequest, MachineMember, Machines } from "../../cluster-file/machines.js";
import type { HostSpec } from "../../cluster-file/spec.js";
import { MemberFiles } from "../../data/salvage/member-files.js";
import { nameOf, valueOf } from "../../use-cases/adopt/discovered-member.js";
import { readListOnDisk } from "../../use-cases/adopt/read-disk.js";
import { readBinaryVersion } from "../../use-cases/adopt/read-host.js";
import type { FoundMember } from "../../use-cases/doctor/hosts/find-member.js";
import { placementOf, writtenPeerUrl, type Obstacle } from "../../use-cases/found/on-machine.js";
import { memberListOf, othersIn, type Entry } from "../../use-cases/found/other-members.js";
import { readTrustOn } from "../../use-cases/found/read-trust.js";
import { openClusterApi } from "../../world/open.js";
import { recordedMembers, recordsOf } from "./records.js";

export interface FoundOnMachine {
  readonly host: Host;
  readonly machine: HostSpec;
  readonly found: FoundMember;
}

interface Placed extends FoundOnMachine {
  readonly member: MachineMember;
}

/**
 * @param base has the name, the login and the words of the connection
 * @throws QuorateError E_NEEDS_HOSTS, E_ADOPT_DIFFERS, E_ADOPT_LAYOUT, E_HOST_*
 */
export async function connectionOnMachines(
  base: Connection,
  searches: readonly FoundOnMachine[],
  { request, env }: { readonly request?: HostsRequest; readonly env: NodeJS.ProcessEnv },
): Promise<Connection & { readonly machines: Machines; readonly records: string }> {
  const [first, ...rest] = (await Promise.all(searches.map(place))).toSorted(byName);
  if (first === undefined) throw new QuorateError("E_USAGE", "no host is named");
  demandAlike(first, rest);
  const trust = await readTrustOn(first.host, first.found.member);
  const machinesOf = (members: Machines["members"]): Machines => ({
    title: titleOf(members),
    request,
    members,
    ...trust,
  });
  const records = recordsOf(first.member, env);
  const asFound = machinesOf([first.member, ...rest.map(({ member }) => member)]);
  const recorded = await recordedMembers(records);
  const list = await readMemberList({ ...base, machines: asFound }, [first, ...rest], recorded);
  const listed = (one: Placed): MachineMember => withListedPeerUrl(one, list, recorded);
  const machines = machinesOf([listed(first), ...rest.map(listed)]);
  const others = othersIn(list, machines.members);
  const members = [...machines.members, ...others].map(({ name, clientUrl: url }) => ({ name, client: { url } }));
  return { ...base, members, machines, others, records, canRepair: true };
}

const byName = ({ member: a }: Placed, { member: b }: Placed): number =>
  a.name.localeCompare(b.name, "en", { numeric: true });

async function place(search: FoundOnMachine): Promise<Placed> {
  const { host, machine, found } = search;
  const { container } = found.member;
  const version = container ? versionOfImage(container.image) : await readBinaryVersion(host, found.member);
  const placement = placementOf(found, machine, version);
  if (placement.kind === "placed") return { ...search, member: placement.member };
  throw obstacleError(placement.obstacle, `the member ${nameOf(found.member)} on ${host.name}`);
}

/** @param title of the member, in a sentence */
export function obstacleError(obstacle: Obstacle, title: string): QuorateError {
  const remedies = [byHand`run ${quorate("doctor")}, which prints the steps`];
  if (typeof obstacle === "object")
    return new QuorateError("E_ADOPT_LAYOUT", `${title} cannot be repaired as it is: ${obstacle.what}`, {
      next: obstacle.next,
    });
  switch (obstacle) {
    case "managed":
      return new QuorateError("E_NEEDS_HOSTS", `quorate has written the unit of ${title} from a cluster file`, {
        next: "run the same command with that file",
      });
    case "settings":
      return new QuorateError("E_NEEDS_HOSTS", `nothing shows the data directory and the client URL of ${title}`, {
        remedies,
      });
    case "supervisor":
      return new QuorateError("E_NEEDS_HOSTS", `quorate cannot stop and start ${title}`, { remedies });
  }
}

/** One plan has one kind of place and one owner of the data. */
function demandAlike(first: Placed, rest: readonly Placed[]): void {
  const all = [first, ...rest];
  const describe = ({ member }: Placed): string => `${member.platform} as ${member.user}:${member.group}`;
  if (rest.some((other) => describe(other) !== describe(first)))
    throw new QuorateError("E_ADOPT_DIFFERS", "these hosts run etcd in different ways", {
      found: all.map((one) => `${one.host.name}: ${describe(one)}`).join(", "),
      next: "repair one member at a time, with only its host",
    });
  const marks = all.flatMap(({ member }) => [`the name ${member.name}`, `the client URL ${member.clientUrl}`]);
  const shared = marks.find((mark, index) => marks.indexOf(mark) < index);
  if (shared !== undefined)
    throw new QuorateError("E_ADOPT_DIFFERS", `the members on two of these hosts have ${shared}`, {
      next: "name the hosts of one cluster, each once",
    });
}

function titleOf(members: Machines["members"]): string {
  const names = members.map(({ name }) => name).join(", ");
  return `${members[0].title} (${members.length === 1 ? "member" : "members"} ${names})`;
}

async function readMemberList(
  connection: Connection & { readonly machines: Machines },
  placed: readonly Placed[],
  recorded: readonly Entry[],
): Promise<readonly Entry[]> {
  const firstLists = placed.map(({ found }) => initialMembers(valueOf(found.member.flags, "initial-cluster")));
  const earlier = [recorded, ...firstLists.toSorted((a, b) => b.length - a.length)];
  const api = await openClusterApi(connection);
  try {
    const readList = (): Promise<readonly Entry[] | undefined> => newestOnDisk(placed);
    return await memberListOf(api.cluster, { placed: connection.machines.members, earlier, readList });
  } finally {
    await api.close();
  }
}

async function newestOnDisk(placed: readonly Placed[]): Promise<readonly Entry[] | undefined> {
  const reading = placed
    .filter(({ found }) => !["absent", "empty"].includes(found.member.data.kind))
    .map(({ host, member }) => readListOnDisk(new MemberFiles(host, memberOnMachine(member))));
  const lists = (await Promise.all(reading)).filter((list) => list !== undefined);
  return lists.toSorted((a, b) => Number(b.index - a.index))[0]?.members;
}

/** A member that joined again under etcd's default URL could not be reached by the others. */
function withListedPeerUrl(
  { member, found }: Placed,
  list: readonly Entry[],
  recorded: readonly Entry[],
): MachineMember {
  if (writtenPeerUrl(found.member) !== undefined) return member;
  const [peerUrl] = [...list, ...recorded].find(({ name }) => name === member.name)?.peerUrls ?? [];
  if (peerUrl !== undefined) return { ...member, peerUrl };
  if (list.length === 0) return member;
  throw new QuorateError(
    "E_ADOPT_LAYOUT",
    `neither its settings nor the member list have a peer URL of ${member.name}`,
    {
      next: "set --initial-advertise-peer-urls in its settings, and run the same command again",
    },
  );
}
