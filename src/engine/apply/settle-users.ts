/**
 * Completes the records of the users that quorate has changed with etcd's auth revision and hashes. It also notes where
 * somebody else has switched authentication.
 */
import { EtcdError } from "../../adapters/etcd/cluster.ts";
import { needsReading } from "../../adapters/pki/user-changes.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { MemberFiles } from "../../data/salvage/member-files.ts";
import { usersOfServing } from "../../data/salvage/stored-users.ts";
import type { World } from "../../world/world.ts";
import { noteAuthSwitch } from "../observe/note-auth-switch.ts";

const deadlineMs = 3_000;

/** What cannot be read now stays pending until the next run. */
export async function settleUsers({ members, auth }: Spec, world: World): Promise<void> {
  const isPending = [...(await world.passwords.changes()).values()].some(needsReading);
  if (!isPending && auth === undefined && (await world.passwords.lastSwitch()) === undefined) return;
  const serving = async (member: MemberSpec): Promise<MemberSpec> => {
    await world.cluster.member(member.client.url).proveQuorum(deadlineMs);
    return member;
  };
  try {
    const member = await Promise.any(members.map(serving));
    await noteAuthSwitch(world.cluster.member(member.client.url), world.passwords);
    if (!isPending) return;
    const files = new MemberFiles(world.host(member.name), member);
    const { revision, users } = await usersOfServing(world.cluster.member(member.client.url), files);
    // A cluster that has started empty says nothing about the users that it has lost.
    if (users.size === 0) return;
    const hashes = new Map(
      Array.from(users, ([user, { password }]) => [user, Buffer.from(password).toString("base64")]),
    );
    await world.passwords.settle({ revision, hashes });
  } catch (error) {
    if (![AggregateError, EtcdError, RangeError, QuorateError].some((kind) => error instanceof kind)) throw error;
  }
}
