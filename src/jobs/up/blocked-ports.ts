/** Tries the ports that a member needs before its first start, which would otherwise wait out its whole limit. */
import type { Firewall, HostAction, Route } from "../../adapters/host/host.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { asFailure } from "../../data/backup/failure.ts";
import type { Plan, Problem } from "../../engine/plan/plan.ts";
import type { World } from "../../world/world.ts";
import { isBlocked } from "../run/preflight/try-peers.ts";
import { firewallProblem, type BlockedDial, type Dial, type Opening } from "./firewall-problem.ts";

type Network = Pick<World, "host" | "dialPort">;

/** What cannot be tried, as from a host without bash, refuses nothing. @returns at most one problem */
export async function blockedPorts(spec: Spec, plan: Plan, world: Network): Promise<Problem[]> {
  const suspects = await blockedAmong(dialsFor(spec, plan), world);
  if (suspects.length === 0) return [];
  // Some hosts never answer at a closed port, so the second attempt has listeners.
  const blocked = await withListeners(suspects, world, () => blockedAmong(suspects, world));
  if (blocked.length === 0) return [];
  return [firewallProblem(spec, blocked, await openingsFor(blocked, world))];
}

function dialsFor(spec: Spec, { stages, before }: Plan): Dial[] {
  const steps = stages.flatMap((stage) => stage.steps);
  const isNew = ({ name }: MemberSpec): boolean =>
    steps.some((step) => step.member === name && step.kind === "start-member" && step.bootstrap !== undefined);
  const members = spec.members.filter(
    ({ name, host }) => host.kind === "ssh" && before.members[name]?.reachable === "yes",
  );
  function stateOf(member: MemberSpec): Dial["state"] {
    if (isNew(member)) return "new";
    const facts = before.members[member.name];
    return facts?.serving === "yes" && facts.listedPeerUrl === member.peer.url ? "serving" : "unknown";
  }
  return members.flatMap((to): Dial[] => {
    const state = stateOf(to);
    const ofPeers = members
      .filter((from) => from !== to && (isNew(from) || isNew(to)))
      .map((from): Dial => ({ from: from.name, to, endpoint: to.peer, state }));
    const isDirect = to.host.kind === "ssh" && to.host.ports === "direct";
    return isNew(to) && isDirect ? [...ofPeers, { from: undefined, to, endpoint: to.client, state }] : ofPeers;
  });
}

/** Each host gets one request, and all dial at the same time. */
async function blockedAmong(dials: readonly Dial[], world: Network): Promise<BlockedDial[]> {
  const results = new Map<Dial, Route["connection"]>();
  await Promise.all(
    [...new Set(dials.map(({ from }) => from))].map(async (source) => {
      const own = dials.filter(({ from }) => from === source);
      const found = await resultsFrom(source, own, world);
      for (const [index, dial] of own.entries()) results.set(dial, found[index]);
    }),
  );
  return dials.flatMap((dial): BlockedDial[] => {
    const result = results.get(dial);
    return result !== undefined && isBlocked(result, dial.state === "serving") ? [{ ...dial, result }] : [];
  });
}

async function resultsFrom(
  source: Dial["from"],
  dials: readonly Dial[],
  world: Network,
): Promise<Route["connection"][]> {
  const targets = dials.map(({ endpoint }) => endpoint);
  if (source === undefined)
    return Promise.all(targets.map(async ({ address, port }) => world.dialPort?.(address, port)));
  let routes: readonly Route[] = [];
  await attempt(world, source, { do: "probe-routes", targets, connects: true, answer: (found) => (routes = found) });
  return routes.map(({ connection }) => connection);
}

async function withListeners<T>(dials: readonly Dial[], world: Network, work: () => Promise<T>): Promise<T> {
  const closed = new Map(dials.filter(({ state }) => state === "new").map(({ endpoint, to }) => [endpoint, to.name]));
  const held: { readonly member: string; readonly pid: number }[] = [];
  async function hold(member: string, port: number): Promise<void> {
    let pid: number | undefined;
    await attempt(world, member, { do: "hold-port", port, answer: (found) => (pid = found) });
    if (pid !== undefined) held.push({ member, pid });
  }
  try {
    await Promise.all([...closed].map(([{ port }, member]) => hold(member, port)));
    return await work();
  } finally {
    await Promise.all(held.map(({ member, pid }) => attempt(world, member, { do: "release-port", pid })));
  }
}

/** The peer address and the client address of a host may be in different zones. */
async function openingsFor(blocked: readonly BlockedDial[], world: Network): Promise<Opening[]> {
  const members = new Map(blocked.map(({ endpoint, to }) => [endpoint, to]));
  return Promise.all(
    [...members].map(async ([{ address, port }, member]): Promise<Opening> => {
      let firewall: Firewall | undefined;
      await attempt(world, member.name, { do: "find-firewall", address, answer: (found) => (firewall = found) });
      return { member, port, firewall };
    }),
  );
}

/** A host that fails here gives no answer. The run itself reports that host. */
async function attempt(world: Network, member: string, action: HostAction): Promise<void> {
  await world.host(member).act([action]).catch(asFailure);
}
