/** The users that the listed clients need, and that the cluster file lacks. */
import type { AuthSpec, LiveUsers } from "../../../cluster-file/auth-spec.ts";
import { keysBelow } from "../../../cluster-file/clients/flannel.ts";
import type { ListedClient } from "../../../cluster-file/clients/listed-client.ts";
import { overlaps, parseGrant, prefixGrant } from "../../../cluster-file/grant.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import {
  additionForClient,
  withAddition,
  type UserAddition,
  type WithUsers,
} from "../../../cluster-file/user-addition.ts";
import type { ClientsObservation } from "../../observe/clients/client-observation.ts";
import type { Observation } from "../../observe/observation.ts";

export interface ClientUsers {
  readonly auth: AuthSpec;
  readonly additions: readonly UserAddition[];
}

const ofKubernetes = prefixGrant("/registry/");

/** @returns undefined when the file lacks nothing that quorate may add */
export function clientUsersOf(spec: Spec, observation: Observation): ClientUsers | undefined {
  if (spec.auth?.enabled !== true || observation.clients === undefined) return undefined;
  const live = observation.auth?.state === "seen" ? observation.auth : undefined;
  const additions = earlierAdditions({ ...spec, auth: spec.auth }, live);
  let auth = additions.reduce(withAddition, spec.auth);
  for (const client of spec.clients ?? []) {
    const prefixes = client.kind === "flannel" ? prefixesOf(client, { ...spec, auth }, observation) : [undefined];
    for (const prefix of prefixes) {
      const needed = { name: client.user, role: client.kind, prefix, needsPassword: false };
      const addition = additionForClient({ members: spec.members, auth }, needed, live);
      if (addition === undefined) continue;
      additions.push(addition);
      auth = withAddition(auth, addition);
    }
  }
  return additions.length === 0 ? undefined : { auth, additions };
}

/** A pipeline does not keep its edit of the file. flannel's user is quorate's if it has only the roles that it names. */
function earlierAdditions({ auth, clients = [] }: Spec & WithUsers, live: LiveUsers | undefined): UserAddition[] {
  const name = clients.find(({ kind }) => kind === "flannel")?.user;
  if (name === undefined || live === undefined || Object.hasOwn(auth.users, name)) return [];
  const roles = Object.hasOwn(live.users, name) ? (live.users[name] ?? []) : [];
  const isOwn = (role: string): boolean => /^flannel(-\d+)?$/.test(role) && !Object.hasOwn(auth.roles, role);
  if (roles.length === 0 || !roles.every(isOwn)) return [];
  const newRoles = Object.fromEntries(roles.map((role) => [role, live.roles[role] ?? []]));
  return [{ name, roles, newRoles, hasPassword: false }];
}

/** The prefix that this flannel uses, and the one to which the cluster file moves it. */
function prefixesOf(client: ListedClient, spec: Spec & WithUsers, { clients }: Observation): string[] {
  const seen = clients?.hosts[client.name];
  if (clients === undefined || seen === undefined || seen.state === "unknown") return [];
  const ofFile = keysBelow(spec.consumers.flannelPrefix);
  const used = seen.network?.prefix === undefined ? ofFile : keysBelow(seen.network.prefix);
  if (used === ofFile) return [ofFile];
  return [
    ...(isUnclaimed(used, spec.auth, clients) ? [used] : []),
    ...(spec.consumers.isPrefixNamed === true ? [ofFile] : []),
  ];
}

/**
 * Root on a node writes flannel's settings, and must not get other programs' keys by naming their prefix. A prefix that
 * has flannel's network is flannel's, whichever role has it too.
 */
function isUnclaimed(prefix: string, { roles }: AuthSpec, { flannelPrefixes = [] }: ClientsObservation): boolean {
  const wanted = prefixGrant(prefix);
  if (overlaps(wanted, ofKubernetes)) return false;
  const granted = Object.values(roles).flatMap((grants) => grants.flatMap((text) => parseGrant(text) ?? []));
  return granted.every((grant) => !overlaps(grant, wanted)) || flannelPrefixes.map(keysBelow).includes(prefix);
}
