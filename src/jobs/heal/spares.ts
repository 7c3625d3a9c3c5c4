/** Whether a spare could join: `quorate plan` for the cluster with it added, its binaries, and the peer ports. */
import { ifEtcdFails } from "../../adapters/etcd/cluster.ts";
import type { Host, Route } from "../../adapters/host/host.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { healthDeadline } from "../../engine/observe/health.ts";
import { reachableHost } from "../../engine/observe/observation.ts";
import type { World } from "../../world/world.ts";
import { planOf, survey } from "../run/survey/survey.ts";
import { faultOfSpare } from "./admit.ts";

export const withSpare = (spec: Spec, spare: MemberSpec): Spec => ({ ...spec, members: [...spec.members, spare] });

/**
 * @param world that of `withSpare`
 * @returns why it could not; undefined when only its ports are left to try
 */
export async function surveySpare(spare: MemberSpec, spec: Spec, world: World): Promise<string | undefined> {
  const surveyed = await survey(withSpare(spec, spare), world);
  const fault = faultOfSpare(spare.name, planOf(surveyed, { clients: "leave" }));
  const host = reachableHost(surveyed.observation, spare.name);
  if (fault === undefined && host !== undefined) await world.release.fetch(surveyed.version, host.arch);
  return fault;
}

/**
 * Whether a spare and the members reach each other's peer ports. It is tried before a member is removed for it.
 * What cannot be tried, as from a host without bash, is no fault.
 * @param serving the members that serve
 * @returns a clause about the first connection that fails
 * @throws QuorateError E_HOST_* for the spare's host
 */
export async function closedPort(
  spare: MemberSpec,
  serving: readonly MemberSpec[],
  world: Pick<World, "host" | "cluster">,
): Promise<string | undefined> {
  const host = world.host(spare.name);
  const outward = await dial(host, serving);
  for (const [index, member] of serving.entries()) {
    const { connection = "open" } = outward[index] ?? {};
    if (connection !== "open" && (await stillServes(member, world))) return failureText(spare, member, connection);
  }
  let pid: number | undefined;
  await host.act([{ do: "hold-port", port: spare.peer.port, answer: (found) => (pid = found) }]);
  try {
    const inward = await Promise.all(serving.map(({ name }) => dial(world.host(name), [spare]).catch(unlessOfHost)));
    for (const [index, member] of serving.entries()) {
      const { connection = "open" } = inward[index]?.[0] ?? {};
      const passes = connection === "open" || (connection === "refused" && pid === undefined);
      if (!passes && (await stillServes(member, world))) return failureText(member, spare, connection);
    }
    return undefined;
  } finally {
    if (pid !== undefined) await host.act([{ do: "release-port", pid }]);
  }
}

/** A member may have died since the last observation, and then says nothing about the spare. */
const stillServes = ({ client }: MemberSpec, { cluster }: Pick<World, "cluster">): Promise<boolean> =>
  cluster
    .member(client.url)
    .status(healthDeadline)
    .then(() => true, ifEtcdFails(false));

async function dial(host: Host, members: readonly MemberSpec[]): Promise<readonly Route[]> {
  let routes: readonly Route[] = [];
  const targets = members.map(({ peer: { address, port } }) => ({ address, port }));
  await host.act([{ do: "probe-routes", targets, connects: true, answer: (found) => (routes = found) }]);
  return routes;
}

/** A member whose host does not let quorate in says nothing about the spare. */
function unlessOfHost(error: unknown): readonly Route[] {
  if (error instanceof QuorateError) return [];
  throw error;
}

const failureText = (from: MemberSpec, { name, peer }: MemberSpec, result: string): string =>
  `${from.name} cannot connect to port ${peer.port} of ${name} at ${peer.address}: ${result}`;
