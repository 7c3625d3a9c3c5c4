/** The context of the jobs that a drill runs while it has the lock. */
import type { Host } from "../../adapters/host/host.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { Context } from "../connect/context.ts";

/** Each job gets these hosts in place of those of its own world, by the member's name. */
export function withHosts(context: Context, hosts: ReadonlyMap<string, Host>): Context {
  return {
    ...context,
    inWorld: (needs, work) =>
      context.inWorld(needs, (spec, world) =>
        work(spec, { ...world, host: (name) => hosts.get(name) ?? world.host(name) }),
      ),
  };
}

/** For members that the cluster file does not have yet. */
export const withSpec = (context: Context, spec: Spec): Context => ({
  ...context,
  readSpec: async () => spec,
  inWorld: (needs, work) => context.inWorld({ ...needs, spec: needs.spec ?? spec }, work),
});

/** The lock belongs to the drill's connection, so a job uses that one, and neither takes nor releases the lock. */
export const lent = (host: Host): Host => ({
  name: host.name,
  observe: (question) => host.observe(question),
  act: (actions, progress) => host.act(actions, progress),
  lock: async () => undefined,
  unlock: async () => undefined,
  get roundTrips() {
    return host.roundTrips;
  },
  close: async () => undefined,
});

/** So that the replacement relies on nothing of the host that counts as lost. */
export function lostHost(name: string): Host {
  const error = new QuorateError("E_HOST_UNREACHABLE", `the drill treats the host of ${name} as lost`, { where: name });
  return {
    name,
    observe: async () => ({ reach: "unreachable", error }),
    act: () => Promise.reject(error),
    lock: () => Promise.reject(error),
    unlock: async () => undefined,
    roundTrips: 0,
    close: async () => undefined,
  };
}
