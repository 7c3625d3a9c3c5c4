/** Asks the hosts for the names that the steps of a plan need. DNS may be slow, so no other plan waits for it. */
import { isIpHost } from "../../../cluster-file/any-address.ts";
import { ifQuorateError } from "../../../base/errors/errors.ts";
import type { HostAction } from "../../../adapters/host/host.ts";
import { reachableHost } from "../../../engine/observe/observation.ts";
import { needsIn, withNeed } from "../../../engine/plan/hazards/needs.ts";
import { platformKeeps } from "../../../platforms/of-cluster.ts";
import type { World } from "../../../world/world.ts";
import { planOf, type PlanOptions, type Survey } from "./survey.ts";

/** The name of a pod or a container may resolve only once it runs, so only quorate's own members are checked. */
export async function withNamesResolved(
  surveyed: Survey,
  options: PlanOptions,
  world: Pick<World, "host">,
): Promise<Survey> {
  const { spec, observation } = surveyed;
  if (platformKeeps(spec, "settings") || spec.members.every(({ peer }) => isIpHost(peer.address))) return surveyed;
  const dialled = withNeed(needsIn(surveyed, planOf(surveyed, options)), "peer-name");
  const names = [...new Set(dialled.map(({ member }) => member.peer.address))].filter((name) => !isIpHost(name));
  if (names.length === 0) return surveyed;
  const hosts = spec.members.map(({ name }) => name).filter((name) => reachableHost(observation, name) !== undefined);
  const lacking = await Promise.all(hosts.map((host) => unresolvedOn(host, names, world)));
  const hostsWithout = (name: string): string[] => hosts.filter((_, index) => lacking[index]?.includes(name) === true);
  return { ...surveyed, unresolved: Object.fromEntries(names.map((name) => [name, hostsWithout(name)])) };
}

async function unresolvedOn(member: string, names: readonly string[], world: Pick<World, "host">): Promise<string[]> {
  const unresolved: string[] = [];
  const questions = names.map((name): HostAction => ({
    do: "resolve",
    names: [name],
    address: "",
    // A host without getent gives no answer, which refuses nothing.
    answer(addresses) {
      if (addresses?.length === 0) unresolved.push(name);
    },
  }));
  // The run itself reports a host that fails here.
  await world.host(member).act(questions).catch(ifQuorateError);
  return unresolved;
}
