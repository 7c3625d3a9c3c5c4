/** Makes the hashes for users of the cluster file that neither a database nor the records have. */
import { join } from "node:path";
import type { Hidden } from "../../adapters/pki/passwords.ts";
import { inWorkFolder } from "../../base/files/work-folder.ts";
import type { UserLogin } from "../../cluster-file/login.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { writeEmptyDatabase } from "../../data/salvage/data-folder.ts";
import { usersOfMember } from "../../data/salvage/stored-users.ts";
import { failsAs } from "../../engine/steps/ask-cluster.ts";
import type { World } from "../../world/world.ts";
import { makeMembers } from "./make-members.ts";

interface Hashing {
  readonly spec: Spec;
  readonly world: World;
  readonly version: string;
  /** For a user whose source gives no password. */
  readonly login?: UserLogin | undefined;
}

const deadlineMs = 60_000;

/** @returns by user; none where the present password cannot be read @throws QuorateError E_SCRATCH_ETCD */
export async function hashesOf(users: readonly string[], hashing: Hashing): Promise<Map<string, Uint8Array>> {
  const { spec, world, login } = hashing;
  const passwords = new Map<string, Hidden>();
  for (const user of users) {
    // A dry run and doctor come here too, so nobody is asked.
    const isReadable =
      spec.auth?.users[user]?.password?.kind !== "prompt" && (await world.passwords.problem(user)) === undefined;
    const ofSource = isReadable ? await world.passwords.of(user) : undefined;
    const password = ofSource ?? (login?.name === user ? login.password : undefined);
    if (password !== undefined && !(await world.passwords.isReplaced(user, password))) passwords.set(user, password);
  }
  return passwords.size === 0 ? new Map() : hashPasswords(passwords, hashing);
}

/** A throw-away etcd does it, so that the hashes are exactly those that the cluster would have made. */
async function hashPasswords(
  passwords: ReadonlyMap<string, Hidden>,
  { spec, world, version }: Hashing,
): Promise<Map<string, Uint8Array>> {
  const cost = spec.etcd.settings["bcrypt-cost"];
  const { member, stop } = await inWorkFolder(async (folder) => {
    const empty = join(folder, "empty.db");
    await writeEmptyDatabase(empty);
    const { first } = await makeMembers(spec, empty, { token: "hashes", v2Keys: undefined, now: 0 }, folder);
    return world.scratchEtcd(first, version, cost === undefined ? [] : [`--bcrypt-cost=${cost}`]);
  });
  async function hashAll(): Promise<Map<string, Uint8Array>> {
    for (const [user, password] of passwords)
      await member.auth.change({ what: "add-user", user, password: password.reveal() }, deadlineMs);
    const { users } = await usersOfMember(member);
    return new Map(Array.from(users, ([name, { password }]) => [name, password]));
  }
  return hashAll()
    .catch(failsAs("E_SCRATCH_ETCD", "the passwords could not be hashed", spec.name))
    .finally(stop);
}
