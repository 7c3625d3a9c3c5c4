/** A check opens the volumes of serving members one at a time, so that harm which no place foresaw costs no quorum. */
import { EtcdError } from "../../../adapters/etcd/cluster.ts";
import { byHand, quorate } from "../../../base/errors/advice.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import type { Connection } from "../../../cluster-file/connection.ts";
import { proveCommit } from "../../../engine/observe/commit.ts";
import { deadlineOf } from "../../../engine/observe/health.ts";
import { questionAbout } from "../../../engine/observe/question.ts";
import type { HostSite } from "../../../world/upkeep-world.ts";
import type { ConnectionWorld } from "../../../world/world.ts";
import { hasPlace } from "../../../cluster-file/target.ts";

/** @returns the ID of the member's present start; undefined unless it commits a proposal */
export type ServingStart = (member: string) => Promise<string | undefined>;

/** @throws QuorateError E_STOP_EFFECT when a member that was opened has restarted, or no longer serves */
export async function openInTurn<Member extends { readonly name: string }, Opened>(
  members: readonly Member[],
  startOf: ServingStart,
  open: (member: Member) => Promise<Opened>,
): Promise<Opened[]> {
  const before = await Promise.all(members.map(({ name }) => startOf(name)));
  async function demandUnharmed({ name }: Member, index: number): Promise<void> {
    if (before[index] === undefined) return;
    // The start of a helper may have made one answer late.
    const now = (await startOf(name)) ?? (await startOf(name));
    if (now === before[index]) return;
    const harm = now === undefined ? "has stopped serving" : "has restarted";
    throw new QuorateError(
      "E_STOP_EFFECT",
      `${name} ${harm} since its volume was opened, so no further one is opened`,
      {
        where: name,
        remedies: [byHand`find the cause with ${quorate("doctor")} before you repeat this`],
      },
    );
  }
  const opened: Opened[] = [];
  for (const member of members) {
    opened.push(await open(member));
    await Promise.all(members.slice(0, opened.length).map(demandUnharmed));
  }
  return opened;
}

export function servingStartIn(
  connection: Connection,
  world: Pick<ConnectionWorld, "cluster" | "containers">,
): ServingStart {
  return async (member) => {
    const url = connection.members.find(({ name }) => name === member)?.client.url;
    if (url === undefined) return undefined;
    if ((await proveCommit(world.cluster.member(url), deadlineOf(connection))) instanceof EtcdError) return undefined;
    return (await world.containers?.of(member).state())?.invocation ?? "";
  };
}

/** The helpers stay until the world is closed. Members on machines have none. */
export async function startHelpersInTurn({ spec, world }: HostSite): Promise<void> {
  if (spec.workload === undefined) return;
  const placed = spec.members.filter((member) => hasPlace(spec, member));
  await openInTurn(placed, servingStartIn(spec, world), (member) =>
    world.host(member.name).observe(questionAbout(member, spec.service)),
  );
}
