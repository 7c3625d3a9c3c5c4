/** Faults between a `quorate serve` and a fake world, and between its members, which the fake machines do not have. */
import { EtcdError, type Member } from "../../src/adapters/etcd/cluster.ts";
import type { Host, LockHolder } from "../../src/adapters/host/host.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import type { World } from "../../src/world/world.ts";
import type { FakeWorld } from "../fake/fake-world.ts";

/** Each set has names of members. */
export class Faults {
  /** Only `quorate serve` does not reach their client ports. */
  readonly withoutApi = new Set<string>();
  readonly withoutSsh = new Set<string>();
  /** Their peers have no connection to them. */
  readonly withoutPeers = new Set<string>();
  /** They report their status, and every read times out. */
  readonly slow = new Set<string>();
  /** Connections to each member that its peers have lost. */
  readonly drops = new Map<string, number>();
  lease: { holder: LockHolder; until: number } | undefined;
  /** Called after each change of a host or of the member list. */
  afterChange: (() => void) | undefined;

  /** Nobody reaches its host, or everybody does again. */
  isolate(name: string, isIsolated: boolean): void {
    for (const set of [this.withoutApi, this.withoutSsh, this.withoutPeers])
      if (isIsolated) set.add(name);
      else set.delete(name);
    if (isIsolated) this.drops.set(name, (this.drops.get(name) ?? 0) + 1);
  }
}

const changesMembers: readonly (keyof Member)[] = ["addLearner", "promoteMember", "removeMember"];

export function disturbed(world: World, fake: FakeWorld, faults: Faults): World {
  const nameAt = (url: string): string => fake.machines.find(({ member }) => member.client.url === url)?.name ?? "";
  const nameOf = (id: string): string =>
    fake.machines.find(({ supervisor }) => supervisor.process?.identity.memberId === id)?.name ?? "";
  const member = (url: string): Member =>
    new Proxy(world.cluster.member(url), {
      get(target, key: keyof Member) {
        const call: unknown = target[key];
        if (typeof call !== "function" || key === "snapshot") return call;
        return async (...given: unknown[]): Promise<unknown> => {
          if (faults.withoutApi.has(nameAt(url))) throw new EtcdError("deadline", { url, reason: "no answer" });
          if (key === "proveQuorum" && faults.slow.has(nameAt(url)))
            throw new EtcdError("deadline", "etcdserver: request timed out", 4);
          const answer: unknown = await Reflect.apply(call, target, given);
          if (changesMembers.includes(key)) faults.afterChange?.();
          // As etcd 3.6 does. Older ones have it in their metrics, which the fake lacks.
          return key === "status" ? { ...(answer as object), dbSizeQuota: 2n << 30n } : answer;
        };
      },
    });
  const peerLinks: World["cluster"]["peerLinks"] = async (url, deadline) => {
    if (faults.withoutApi.has(nameAt(url))) return undefined;
    return (await world.cluster.peerLinks(url, deadline))?.map((link) => ({
      ...link,
      active: link.active && !faults.withoutPeers.has(nameOf(link.to)),
      disconnects: link.disconnects + (faults.drops.get(nameOf(link.to)) ?? 0),
    }));
  };
  return {
    ...world,
    cluster: { ...world.cluster, member, peerLinks },
    host: (name) => disturbedHost(world.host(name), faults),
  };
}

function disturbedHost(host: Host, faults: Faults): Host {
  const error = (): QuorateError => new QuorateError("E_SSH_TIMEOUT", `${host.name}: ssh gets no answer`);
  const isCut = (): boolean => faults.withoutSsh.has(host.name);
  return {
    name: host.name,
    roundTrips: 0,
    observe: async (question) => (isCut() ? { reach: "unreachable", error: error() } : host.observe(question)),
    async act(actions, progress) {
      if (isCut()) throw error();
      const [first] = actions;
      if (first?.do === "lease") {
        const answer = (): void => first.answer(leased(faults, first.holder, first.seconds));
        return host.act([{ ...first, answer }]);
      }
      if (first?.do === "read-lease") return first.answer((faults.lease?.until ?? 0) > performance.now());
      await host.act(actions, progress);
      if (actions.some((action) => !("answer" in action) && action.do !== "release-port")) faults.afterChange?.();
    },
    lock: async (holder, steal) => (isCut() ? Promise.reject(error()) : host.lock(holder, steal)),
    unlock: () => host.unlock(),
    close: () => host.close(),
  };
}

function leased(faults: Faults, holder: LockHolder, seconds: number): LockHolder {
  const { lease } = faults;
  if (lease !== undefined && lease.holder.run !== holder.run && lease.until > performance.now()) return lease.holder;
  faults.lease = { holder, until: performance.now() + 1_000 * seconds };
  return holder;
}
