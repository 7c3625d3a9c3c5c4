/** Members that were found on machines → the connection whose spec repairs them. Changes nothing. */
import { readFile } from "node:fs/promises";
import { again, byHand, quorate, repeating } from "../../../base/errors/advice.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { isLoopback } from "../../../cluster-file/address.ts";
import type { Connection } from "../../../cluster-file/connection.ts";
import type { HostsRequest, MachineMember, Machines } from "../../../cluster-file/machines.ts";
import { dialable, urlsIn, urlText } from "../../../engine/observe/settings/urls.ts";
import { nameOf } from "../discovery/discovered-member.ts";
import { readBinaryVersion } from "../discovery/read-host.ts";
import { readTrustOn } from "../discovery/read-trust.ts";
import { withMachinesListed } from "./machines-listed.ts";
import { placementOf, type FoundOnMachine, type Obstacle, type Placed } from "./on-machine.ts";
import { withOtherNames } from "./other-names.ts";
import { recordsOf } from "./records.ts";

interface MachinesOptions {
  readonly request?: HostsRequest;
  readonly env: NodeJS.ProcessEnv;
  /** With it, no member's key is read. */
  readonly trust?: Pick<Machines, "clientTrust" | "peerTrust">;
}

/**
 * @param base has the name, the login and the words of the connection
 * @throws QuorateError E_NEEDS_HOSTS, E_ADOPT_DIFFERS, E_ADOPT_LAYOUT, E_HOST_*
 */
export async function connectionOnMachines(
  base: Connection,
  searches: readonly FoundOnMachine[],
  { request, env, trust: given }: MachinesOptions,
): Promise<Connection & { readonly machines: Machines; readonly records: string }> {
  const placed = (await Promise.all(searches.map(place))).toSorted(byName);
  const all = placed.map(({ member }) => member);
  const [first, ...rest] = placed.map((one) => ({ ...one, member: withOwnClientUrl(one.member, all) }));
  if (first === undefined) throw new QuorateError("E_USAGE", "no host is named");
  demandAlike(first, rest);
  const trust = given ?? (await readTrustOn(first.host, first.found.member));
  const records = recordsOf(first.member, env);
  const members = [first.member, ...rest.map(({ member }) => member)] as const;
  const onLoopback = members.filter(({ loopback }) => loopback !== undefined);
  const clientTrust = withOtherNames(trust.clientTrust, onLoopback);
  const machines: Machines = { title: titleOf(members), request, members, ...trust, clientTrust };
  return withMachinesListed({ ...base, machines, records, canRepair: true }, [first, ...rest], env);
}

const byName = ({ member: a }: Placed, { member: b }: Placed): number =>
  a.name.localeCompare(b.name, "en", { numeric: true });

async function place(search: FoundOnMachine): Promise<Placed> {
  const { host, machine, found } = search;
  const version = (await readBinaryVersion(host, found.member)) ?? found.member.nextVersion;
  const placement = placementOf(found, machine, version);
  const isOnThisMachine = machine.kind === "ssh" && found.observed.machineId === (await ownMachineId());
  if (placement.kind === "placed") return { ...search, member: { ...placement.member, isOnThisMachine } };
  throw obstacleError(placement.obstacle, `the member ${nameOf(found.member)} on ${host.name}`);
}

/** In the form in which a host reports its own. @returns undefined where this machine has none */
async function ownMachineId(): Promise<string | undefined> {
  const reading = ["/etc/machine-id", "/proc/sys/kernel/random/boot_id"].map((path) => readFile(path, "utf8"));
  const parts = await Promise.all(reading).catch(() => undefined);
  return parts?.map((part) => part.trim()).join(" ");
}

/** @param title of the member, in a sentence */
export function obstacleError(obstacle: Obstacle, title: string): QuorateError {
  const remedies = [byHand`run ${quorate("doctor")}, which prints the steps`];
  if (typeof obstacle === "object")
    return new QuorateError("E_ADOPT_LAYOUT", `${title} cannot be repaired as it is: ${obstacle.what}`, {
      remedies: [byHand`${obstacle.correction}`, again],
    });
  switch (obstacle) {
    case "managed":
      return new QuorateError("E_NEEDS_HOSTS", `quorate has written the unit of ${title} from a cluster file`, {
        remedies: [repeating`run the same command with that file`],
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

/**
 * A loopback URL belongs to its host. Members are told apart by their client URLs, so each gets its host's name.
 * @param all the members that were found, with this one
 */
function withOwnClientUrl(member: MachineMember, all: readonly MachineMember[]): MachineMember {
  const { machine } = member.place;
  const [url] = urlsIn(member.clientUrl);
  const isShared = all.some((other) => other !== member && other.clientUrl === member.clientUrl);
  if (url === undefined || !isShared || !isLoopback(url.host) || machine.kind === "local") return member;
  const { host } = dialable(urlsIn(member.peerUrl))[0] ?? machine;
  return { ...member, clientUrl: urlText({ ...url, host }), loopback: url.host };
}
