/**
 * A member whose peer port answers, and whose client port does not, has had no quorum since its start. That follows only
 * where this machine gets through to it, since the peer port is asked from the hosts.
 */
import { asFailure } from "../../data/backup/failure.ts";
import { dialTarget } from "../../cluster-file/route.ts";
import type { Endpoint, MemberSpec } from "../../cluster-file/spec.ts";
import type { World } from "../../world/world.ts";

/** Whether a firewall or sshd keeps this machine from both ports of a member that runs. */
export async function isShutOut(member: MemberSpec, world: World): Promise<boolean> {
  if (world.peerThrough === undefined) return false;
  return !(await isReached(member.client, member, world)) && !(await isReached(member.peer, member, world));
}

async function isReached({ address, port }: Endpoint, member: MemberSpec, world: World): Promise<boolean> {
  try {
    const target = dialTarget({ host: address, port }, await world.through?.({ host: address, port }));
    if (!("path" in target)) return (await world.dialPort?.(target.host, target.port)) === "open";
    await world.tryTunnel?.(member);
    return true;
  } catch (error) {
    asFailure(error);
    return false;
  }
}
