/** Observe every host of the cluster file, in one round trip each. */
import type { HostObservation, HostQuestion } from "../../../adapters/host/host.ts";
import { perMember } from "../../../engine/observe/observe.ts";
import { questionFor } from "../../../engine/observe/question.ts";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import type { World } from "../../../world/world.ts";

/** Observations of hosts, by the name of the member. */
export type Hosts = Readonly<Record<string, HostObservation>>;

/** @param asked replaces parts of the usual question. @returns one observation per host, also if it is unreachable */
export const observeHosts = (
  spec: Spec,
  world: Pick<World, "host">,
  asked: (member: MemberSpec) => Partial<HostQuestion> = () => ({}),
): Promise<Hosts> =>
  perMember(spec.members, (member) =>
    world.host(member.name).observe({ ...questionFor(spec, member, []), ...asked(member) }),
  );

/** @throws QuorateError E_SSH_* and others when no host can be reached */
export function demandOneHost(hosts: Hosts): void {
  const [first, ...others] = Object.values(hosts);
  if (first?.reach === "unreachable" && others.every(({ reach }) => reach === "unreachable")) throw first.error;
}
