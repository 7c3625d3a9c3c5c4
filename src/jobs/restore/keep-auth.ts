/** Decides who the users of a restored cluster are, so that old data never switches authentication off. */
import { join } from "node:path";
import type { Hidden } from "../../adapters/pki/passwords.js";
import { byHand, otherwise, quorate, repeating, withFile } from "../../base/errors/advice.js";
import { QuorateError } from "../../base/errors/errors.js";
import { inWorkFolder } from "../../base/files/work-folder.js";
import type { AuthSpec } from "../../cluster-file/auth-spec.js";
import type { Spec } from "../../cluster-file/spec.js";
import { writeEmptyDatabase } from "../../data/salvage/data-folder.js";
import { hasSameRights, withFileUsers, withoutUsers } from "../../data/salvage/file-users.js";
import { usersInFile, usersOfMember, type AuthData } from "../../data/salvage/stored-users.js";
import { retiredUsers } from "../../engine/observe/retired-users.js";
import type { AuthOutcome } from "../../engine/plan/restoration.js";
import { failsAs } from "../../engine/steps/ask-cluster.js";
import type { World } from "../../world/world.js";
import { makeMembers } from "./make-members.js";
import { presentAuth, type AuthSearch, type PresentAuth } from "./present-auth.js";

export interface AuthKeeping extends AuthSearch {
  /** Whether the restored data has authentication enabled. */
  readonly wasEnabled: boolean;
  readonly version: string;
  readonly acceptNoAuth: boolean;
  /** The words that ask `quorate restore` for the same data. */
  readonly words: readonly string[];
}

export interface KeptAuth {
  /** undefined: it is as in the restored data, and nothing says that it should be otherwise. */
  readonly outcome?: AuthOutcome;
  /** It replaces the users and roles of the restored data, and is enabled. */
  readonly data?: AuthData;
  /** Users of the cluster file who cannot log in with a password yet, since theirs cannot be read. */
  readonly unset?: readonly string[];
}

/** @throws QuorateError E_AUTH_OFF, E_SCRATCH_ETCD; RangeError for damaged data */
export async function keepAuth(keeping: AuthKeeping): Promise<KeptAuth> {
  const { surveyed, fetched, wasEnabled } = keeping;
  const { auth: file, login } = surveyed.spec;
  if (file === undefined && wasEnabled) return {};
  if (file?.enabled === false) return wasEnabled ? {} : { outcome: "off-by-file" };
  const stored = usersInFile(fetched.file);
  const retired = file === undefined ? [] : (await retiredUsers(file, keeping.world)).map(({ user }) => user);
  if (file !== undefined && wasEnabled) {
    const base = withoutUsers(stored, retired);
    return hasSameRights(withFileUsers(base, file, new Map()), stored) ? {} : ofFile(file, base, keeping);
  }
  const present = await presentAuth(keeping);
  const users = present?.isEnabled === true ? await present.readUsers() : undefined;
  // Users that the data has without authentication were never in force, or may have been removed since.
  const nobody: AuthData = { revision: stored.revision, users: new Map(), roles: new Map() };
  if (file !== undefined) return ofFile(file, withoutUsers(users ?? nobody, retired), keeping);
  if (users !== undefined) return { outcome: "present-users", data: users };
  if (present?.isEnabled === false) return {};
  if (present === undefined && login?.user === undefined) return { outcome: "off-unknown" };
  if (keeping.acceptNoAuth) return { outcome: "off-accepted" };
  throw wouldSwitchOff(present, keeping);
}

async function ofFile(file: AuthSpec, base: AuthData, { surveyed, world, version }: AuthKeeping): Promise<KeptAuth> {
  const passwords = new Map<string, Hidden>();
  const unset: string[] = [];
  for (const [user, { password: source }] of Object.entries(file.users)) {
    if (source === undefined || base.users.has(user)) continue;
    // A dry run and doctor come here too, so nobody is asked.
    const isReadable = source.kind !== "prompt" && (await world.passwords.problem(user)) === undefined;
    const password = isReadable ? await world.passwords.of(user) : undefined;
    if (password === undefined) unset.push(user);
    else passwords.set(user, password);
  }
  const hashes = await hashPasswords(passwords, { spec: surveyed.spec, world, version });
  // No password fits an empty hash. A user without any password could never get one.
  for (const user of unset) hashes.set(user, Buffer.of());
  return { outcome: "file-users", data: withFileUsers(base, file, hashes), unset };
}

function wouldSwitchOff(present: PresentAuth | undefined, { fetched, words }: AuthKeeping): QuorateError {
  const sign = present === undefined ? "this command logs in as a user" : `${present.witness} has it enabled`;
  const accepting = quorate("restore", ...words, "--accept-no-auth");
  return new QuorateError("E_AUTH_OFF", `${fetched.title} has no authentication, but ${sign}`, {
    found: "the present users and roles cannot be read; nothing was changed",
    remedies: [
      withFile(repeating`name the users and roles under \`auth\` in the cluster file, and run the same command again`),
      otherwise(byHand`to give every client full access, add --accept-no-auth, as in ${accepting}`),
    ],
  });
}

const deadlineMs = 60_000;

/**
 * Has a throw-away etcd hash passwords, so that the hashes are exactly those that the cluster would have made.
 * @returns the hashes by user @throws QuorateError E_SCRATCH_ETCD
 */
async function hashPasswords(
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
