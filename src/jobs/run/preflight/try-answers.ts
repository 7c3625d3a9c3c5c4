/** No data moves unless the answer that will prove the repair can be had. A member that answers now has shown that. */
import { QuorateError } from "../../../base/errors/errors.ts";
import { dialTarget } from "../../../cluster-file/route.ts";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import { wasFound } from "../../../cluster-file/target.ts";
import { servingIn } from "../../../engine/observe/observation.ts";
import type { World } from "../../../world/world.ts";
import type { Survey } from "../survey/survey.ts";
import type { Trial } from "./trial.ts";
import { handshakeTrial } from "./try-handshake.ts";
import { isBlocked } from "./try-peers.ts";

/** @param started the members that the repair starts, and then waits for */
export function answerTrials(started: readonly MemberSpec[], { spec, observation }: Survey, world: World): Trial[] {
  const answering = servingIn(observation.etcd).map(({ name }) => name);
  return started
    .filter(({ name, host }) => host.kind !== "local" && !answering.includes(name))
    .flatMap((member): Trial[] => [
      { what: "the way to the client port", member: member.name, run: () => tryRoute(member, spec, world) },
      ...handshakeTrial(member, spec, world),
    ]);
}

async function tryRoute(member: MemberSpec, spec: Spec, world: World): Promise<undefined> {
  const { name, client } = member;
  const inContainer = spec.workload?.members.find((one) => one.name === name);
  if (inContainer !== undefined) {
    await world.containers?.of(name).tryRoute?.(inContainer.client.port);
    return undefined;
  }
  const address = { host: client.address, port: client.port };
  const route = await world.through?.(address, true);
  const target = dialTarget(address, route);
  if ("path" in target) {
    await world.tryTunnel?.(member);
    return undefined;
  }
  const connection = (await world.dialPort?.(target.host, target.port)) ?? "";
  if (!isBlocked(connection, false)) return undefined;
  const message = `this machine cannot connect to port ${target.port} of ${name} at ${target.host}: ${connection}`;
  throw new QuorateError("E_CANNOT_ASK", message, { next: `open that port for it${otherWay(spec, route)}` });
}

/** A member that was found has a route without a tunnel only where its sshd forwards nothing. */
function otherWay(spec: Spec, route: string | undefined): string {
  if (!wasFound(spec)) return ", or set `ssh.ports` to tunnel in the cluster file";
  return route === undefined ? "" : ", or set `DisableForwarding no` and `AllowTcpForwarding local` in the host's sshd";
}
