/** Opens the places of a target's members, to read them. */
import type { Host } from "../../../adapters/host/host.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import type { Connection } from "../../../cluster-file/connection.ts";
import type { Machines } from "../../../cluster-file/machines.ts";
import { clusterTargetOf, placeOf } from "../../../cluster-file/target.ts";
import { hostName, machineAt, targetsOf } from "../../connect/discovery/target.ts";
import { findMember } from "../../connect/discovery/find-member.ts";
import { placeInContainer, placeInFile, placeOnMachine } from "./places.ts";
import type { MemberPlace } from "./subject.ts";
import { openInTurn, servingStartIn } from "../../connect/workload/open-in-turn.ts";
import { openBareHost } from "../../../world/open-hosts.ts";
import { openPlace } from "../../../world/open-place.ts";
import type { ConnectionWorld } from "../../../world/world.ts";
import type { ClusterOptions } from "../../connect/context.ts";
import { memberHere, membersHere } from "../../connect/here/search.ts";

interface Opening extends Pick<ClusterOptions, "sudoPassword">, Pick<ConnectionWorld, "cluster" | "containers"> {
  /** The host is closed when the work has ended. */
  readonly keep: (host: Host) => Host;
}

/** Call `work` with them. Endpoints lead to none. */
export async function withPlaces<T>(
  connection: Connection,
  options: Omit<Opening, "keep">,
  work: (places: readonly MemberPlace[]) => Promise<T>,
): Promise<T> {
  const hosts: Host[] = [];
  function keep(host: Host): Host {
    hosts.push(host);
    return host;
  }
  try {
    return await work(await placesOf(connection, { ...options, keep }));
  } finally {
    await Promise.allSettled(hosts.map((host) => host.close()));
  }
}

async function placesOf(connection: Connection, opening: Opening): Promise<MemberPlace[]> {
  const { keep, containers } = opening;
  const target = clusterTargetOf(connection);
  switch (target.kind) {
    case "endpoints":
      return [];
    case "cluster-file": {
      const { spec } = target;
      return Promise.all(
        spec.members.map((one) => placeInFile(spec, one, keep(openPlace(placeOf(spec, one), one, opening)))),
      );
    }
    case "workload":
      if (containers === undefined) return [];
      return openInTurn(target.workload.members, servingStartIn(connection, opening), (one) =>
        placeInContainer(one, () => keep(containers.openHost(one.name))),
      );
    case "machines":
      return onHosts(target.machines, opening);
    case "this-machine":
      return onThisMachine(target.id, opening);
  }
}

async function onHosts({ request }: Machines, opening: Opening): Promise<MemberPlace[]> {
  if (request === undefined) return onThisMachine(undefined, opening);
  return Promise.all(
    targetsOf(request.ssh).map(async (target) => {
      const machine = machineAt(target, request);
      const host = opening.keep(openBareHost(hostName(target), machine, opening.sudoPassword));
      return placeOnMachine(await findMember(host, target, request.unit?.replace(/\.service$/, "")), host, machine);
    }),
  );
}

/** The other members of its cluster may run here too. Only their data shows that. */
async function onThisMachine(id: string | undefined, { keep }: Opening): Promise<MemberPlace[]> {
  const chosen = id === undefined ? undefined : await memberHere(id).catch(ifGone);
  const clusterOf = ({ observed: { data } }: NonNullable<typeof chosen>): string | undefined =>
    data.kind === "member" ? data.clusterId : undefined;
  const others = (await membersHere()).filter((one) => {
    if (chosen === undefined) return true;
    return one.id !== chosen.id && clusterOf(one) !== undefined && clusterOf(one) === clusterOf(chosen);
  });
  const host = keep(openBareHost("this machine", { kind: "local" }));
  return [...(chosen === undefined ? [] : [chosen]), ...others].map((one) =>
    placeOnMachine(one, host, { kind: "local" }),
  );
}

function ifGone(error: unknown): undefined {
  if (error instanceof QuorateError && error.code === "E_ADOPT_NONE") return undefined;
  throw error;
}
