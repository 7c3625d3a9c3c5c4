/** Has a throw-away etcd hash passwords, so that the hashes are exactly those that the cluster would have made. */
import { join } from "node:path";
import type { Hidden } from "../../adapters/pki/passwords.js";
import { inWorkFolder } from "../../base/files/work-folder.js";
import type { Spec } from "../../cluster-file/spec.js";
import { writeEmptyDatabase } from "../../data/salvage/data-folder.js";
import { usersOfMember } from "../../data/salvage/stored-users.js";
import { failsAs } from "../../engine/steps/ask-cluster.js";
import type { World } from "../../world/world.js";
import { makeMembers } from "./make-members.js";

const deadlineMs = 60_000;

/** @returns the hashes by user @throws QuorateError E_SCRATCH_ETCD */
export async function hashPasswords(
  passwords: ReadonlyMap<string, Hidden>,
  { spec, world, version }: { readonly spec: Spec; readonly world: World; readonly version: string },
): Promise<Map<string, Uint8Array>> {
  if (passwords.size === 0) return new Map();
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
