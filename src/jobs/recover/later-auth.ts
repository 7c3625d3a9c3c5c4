/** Finds out whether authentication was enabled after a survivor's last entry, and who the users are then. */
import { ifQuorateError } from "../../base/errors/errors.ts";
import { inWorkFolder } from "../../base/files/work-folder.ts";
import type { AuthSpec, UserSpec } from "../../cluster-file/auth-spec.ts";
import { everyone, type Spec } from "../../cluster-file/spec.ts";
import { amendedUsers } from "../../data/salvage/amended-users.ts";
import type { Amended, LaterAuth } from "../../data/salvage/order.ts";
import { rootsIn, type AuthData } from "../../data/salvage/stored-users.ts";
import { isOfOtherHistory, type Copy } from "../../engine/copies/copy.ts";
import { commonNameIn } from "../../engine/observe/auth.ts";
import { highest } from "../../engine/observe/observation.ts";
import type { CopyData } from "../../engine/steps/copy-data.ts";
import type { World } from "../../world/world.ts";
import { hashesOf } from "../restore/hash-passwords.ts";
import { sightingOnDisk, type Sighting } from "../restore/present-auth.ts";
import type { Survey } from "../run/survey/survey.ts";

type State = Pick<Sighting, "isEnabled" | "witness" | "index" | "read">;

interface Search {
  readonly surveyed: Survey;
  readonly world: World;
  readonly copies: readonly Copy[];
  readonly step: CopyData;
}

/**
 * Of the states that the records and the other members' databases show after the survivor's last entry, the latest
 * decides. @returns undefined unless that one has authentication enabled
 */
export function laterAuth(search: Search): Promise<LaterAuth | undefined> {
  return inWorkFolder(async (folder) => {
    const later = [...(await onDisks(search, folder)), ...(await inRecords(search))]
      .filter(({ index }) => index > BigInt(search.step.order.keep))
      .sort((one, other) => Number(other.index - one.index));
    const [last] = later;
    if (last?.isEnabled !== true) return undefined;
    for (const { isEnabled, witness, read } of later) {
      const data = isEnabled ? await read?.() : undefined;
      if (data !== undefined && rootsIn(data).includes("root"))
        return { witness, usersFor: (stored) => usersFor(search, stored, data) };
    }
    return { witness: last.witness, usersFor: (stored) => usersFor(search, stored, undefined) };
  });
}

async function inRecords({ world, step }: Search): Promise<State[]> {
  const last = await world.passwords.lastSwitch();
  if (last?.clusterId !== step.order.clusterId) return [];
  return [{ isEnabled: last.isEnabled, witness: "the records", index: BigInt(last.index) }];
}

async function onDisks({ surveyed, world, copies, step }: Search, folder: string): Promise<State[]> {
  const { clusterId, keep } = step.order;
  const states = everyone(surveyed.spec).map(async (member): Promise<State[]> => {
    const copy = copies.find(({ name }) => name === member.name);
    const isBehind = copy?.store !== undefined && copy.store.consistentIndex <= BigInt(keep);
    if (copy === undefined || member.name === step.member || isBehind) return [];
    const state = await sightingOnDisk(member, { surveyed, world, own: [clusterId], folder });
    // The indexes of another history do not show that authentication was switched off in this one.
    const isOfOther = isOfOtherHistory(copy) || copy.damage?.kind === "founded-anew";
    return state === undefined || (isOfOther && !state.isEnabled) ? [] : [state];
  });
  return (await Promise.all(states)).flat();
}

/** @param latest the users of a member that has had authentication on */
async function usersFor(search: Search, stored: AuthData, latest: AuthData | undefined): Promise<Amended> {
  const { surveyed, world, step } = search;
  const { spec } = surveyed;
  const login = spec.login?.user?.isToken === true ? undefined : spec.login?.user;
  const changes = await world.passwords.changes();
  const { data, unset } = await amendedUsers({
    stored,
    isSwitchedOn: true,
    latest: latest && { data: latest, isEnabled: true },
    age: "stopped",
    changes,
    file: latest === undefined ? await withOwnUser(spec, world) : spec.auth,
    // A password that cannot be hashed is set later, and does not stop the repair.
    hashesOf: async (users) =>
      (await hashesOf(users, { spec, world, version: step.order.version, login }).catch(ifQuorateError)) ?? new Map(),
  });
  const recorded = Array.from(changes.values(), ({ revision = "0" }) => BigInt(revision));
  return { data: { ...data, revision: highest([stored.revision, data.revision, ...recorded]) + 1n }, unset };
}

/** The users of the cluster file, with root, which etcd demands, and the one as whom this run logs in. */
async function withOwnUser({ auth, login }: Spec, { authority, passwords }: World): Promise<AuthSpec> {
  const changes = await passwords.changes();
  const typed = login?.user?.isToken === true ? undefined : login?.user?.name;
  // A file that has enabled authentication names the user of quorate's certificate.
  const own = typed ?? (auth?.enabled === true ? "root" : commonNameIn((await authority.storedClient())?.cert));
  const asRoot = (name: string): UserSpec => ({
    roles: ["root"],
    password: name === typed || (changes.get(name)?.hash ?? "") !== "" ? { kind: "prompt" } : undefined,
  });
  return {
    enabled: true,
    exclusive: false,
    roles: { root: [], ...auth?.roles },
    users: { root: asRoot("root"), [own]: asRoot(own), ...auth?.users },
  };
}
