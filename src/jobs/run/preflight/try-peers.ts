/** Whether a member that is to get new data can dial the peer port of one that it needs, and be dialled by it. */
import { QuorateError } from "../../../base/errors/errors.ts";
import { again, byHand } from "../../../base/errors/advice.ts";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import { machinePlaceOf } from "../../../cluster-file/target.ts";
import { observePeerRoutes } from "../../../engine/observe/peer-routes.ts";
import type { Plan } from "../../../engine/plan/plan.ts";
import { platformKeeps } from "../../../platforms/of-cluster.ts";
import type { World } from "../../../world/world.ts";
import type { Planned } from "../compare-before-adding.ts";
import type { Trial } from "./trial.ts";

/** A refusal shows that packets arrive, where nothing listens yet. */
export const isBlocked = (connection: string, listens: boolean): boolean =>
  /^no answer|^no route|unreachable$/.test(connection) || (connection === "refused" && listens);

type Way = "open" | "unknown" | { readonly obstacle: string };

/** None for a restore that tries the hosts with a step of its own. */
export function peerTrials(planned: Planned, world: World): Trial[] {
  const { surveyed, plan } = planned;
  const steps = plan.stages.flatMap((stage) => stage.steps);
  if (plan.goal === "restored" && !platformKeeps(surveyed.spec, "versions")) return [];
  const isNew = ({ name }: MemberSpec): boolean =>
    steps.some(({ kind, member }) => member === name && (kind === "add-member" || kind === "send-data"));
  return surveyed.spec.members.filter(isNew).flatMap((member): Trial[] => {
    const sources = sourcesOf(member, planned);
    if (sources.length === 0 || member.host.kind === "local") return [];
    async function run(): Promise<string | undefined> {
      const ways = await Promise.all(sources.map((source) => wayBetween(member, source, planned, world)));
      if (ways.includes("open")) return undefined;
      const [first] = ways;
      if (ways.includes("unknown") || typeof first !== "object")
        return "that needs a shell with bash in the members' own network";
      throw new QuorateError("E_NOT_CONNECTED", first.obstacle, {
        remedies: [byHand`check the firewalls and routes of both hosts`, again],
      });
    }
    return [{ what: "the way to the peer ports", member: member.name, run }];
  });
}

/** One of them is enough. */
function sourcesOf(member: MemberSpec, { surveyed: { spec, diagnosis }, plan }: Planned): MemberSpec[] {
  const others = spec.members.filter(({ name }) => name !== member.name);
  if (plan.goal === "restored") return others;
  const survivor = diagnosis?.record?.survivor;
  return others.filter(({ name }) =>
    survivor === undefined ? plan.before.members[name]?.serving === "yes" : name === survivor,
  );
}

async function wayBetween(one: MemberSpec, other: MemberSpec, planned: Planned, world: World): Promise<Way> {
  const { surveyed, plan } = planned;
  if ([one, other].every(({ name }) => plan.before.members[name]?.connected === "yes")) return "open";
  const ways = await Promise.all([
    wayFrom(one, other, surveyed.spec, plan, world),
    wayFrom(other, one, surveyed.spec, plan, world),
  ]);
  return ways.find((way) => typeof way === "object") ?? (ways.includes("open") ? "open" : "unknown");
}

async function wayFrom(from: MemberSpec, to: MemberSpec, spec: Spec, { before }: Plan, world: World): Promise<Way> {
  const place = machinePlaceOf(spec, from);
  if (place === undefined || place.container !== undefined || before.members[from.name]?.reachable !== "yes")
    return "unknown";
  const { address, port } = to.peer;
  const peers = [{ name: to.name, address, port }];
  const [{ connection = "" } = {}] = await observePeerRoutes({ spec, world }, from.name, peers, {
    names: [],
    connects: true,
  });
  const listens = before.members[to.name]?.serving === "yes" && before.members[to.name]?.listedPeerUrl === to.peer.url;
  if (isBlocked(connection, listens))
    return { obstacle: `${from.name} cannot connect to port ${port} of ${to.name} at ${address}: ${connection}` };
  return connection === "open" || connection === "refused" ? "open" : "unknown";
}
