/** Reads users, roles and permissions from one member. */
import { EtcdError, type MemberAuth } from "../../adapters/etcd/cluster.ts";
import { rootCommonName } from "../../adapters/pki/names.ts";
import type { LiveUsers } from "../../cluster-file/auth-spec.ts";
import { grantText } from "../../cluster-file/grant.ts";
import { everyone, type Spec } from "../../cluster-file/spec.ts";
import type { World } from "../../world/world.ts";
import { servingUrl, type Observation } from "./observation.ts";
import { retiredUsers } from "./retired-users.ts";
import type { AuthFacts, Facts, UserFacts } from "./facts.ts";
import { parseCertificate } from "../../base/tls/parse.ts";

/** Milliseconds for one request. */
const deadline = 3_000;

export type AuthObservation =
  | {
      readonly state: "seen";
      /** etcd user name of quorate: the CN of its client certificate. */
      readonly self: string;
      readonly enabled: boolean;
      readonly roles: Readonly<Record<string, readonly string[]>>;
      /** Roles of each user. */
      readonly users: Readonly<Record<string, readonly string[]>>;
      /** Users in the cluster file whose password is not known to be the one that the file specifies. */
      readonly stale: readonly string[];
      /** Users that quorate has created, and that are to go with their lines in the cluster file. */
      readonly retired?: readonly string[];
      /** By user: why the password could not be read. */
      readonly unreadable: Readonly<Record<string, string>>;
    }
  /** No serving voter has answered. */
  | { readonly state: "unasked"; readonly self: string; readonly unreadable: Readonly<Record<string, string>> }
  /** isBorrowed: quorate has only a member's certificate, as after `state rebuild`. */
  | { readonly state: "refused"; readonly self: string; readonly why: string; readonly isBorrowed?: true };

/** @returns undefined when the cluster file has no section `auth`. Never rejects because of a member. */
export async function observeAuth(
  spec: Spec,
  world: World,
  etcd: Observation["etcd"],
): Promise<AuthObservation | undefined> {
  if (spec.auth === undefined) return undefined;
  const voters = everyone(spec).filter(({ name }) => isVoter(etcd[name]));
  const identity = await world.authority.storedClient();
  const self = commonNameIn(identity?.cert);
  const unreadable = await unreadablePasswords(spec.auth, world);
  for (const voter of voters) {
    const { auth } = world.cluster.member(servingUrl({ etcd }, voter));
    try {
      const [live, stale] = await Promise.all([usersAt(auth), staleUsers(spec.auth, world)]);
      const retired = (await retiredUsers(spec.auth, world))
        .filter(({ user, isRemoved }) => !isRemoved && user !== self && Object.hasOwn(live.users, user))
        .map(({ user }) => user);
      return { state: "seen", self, ...live, stale, ...(retired.length > 0 && { retired }), unreadable };
    } catch (error) {
      if (!(error instanceof EtcdError)) throw error;
      if (isPassing(error)) continue;
      return { state: "refused", self, why: error.message, ...(identity?.isBorrowed && { isBorrowed: true }) };
    }
  }
  return { state: "unasked", self, unreadable };
}

/** Asks all members at once, whatever the cluster file says. @returns undefined when none tells */
export function readLiveUsers({ members }: Spec, { cluster }: Pick<World, "cluster">): Promise<LiveUsers | undefined> {
  return Promise.any(members.map(({ client }) => usersAt(cluster.member(client.url).auth))).catch(() => undefined);
}

async function usersAt(auth: MemberAuth): Promise<LiveUsers> {
  const [enabled, roles, users] = await Promise.all([auth.isEnabled(deadline), grantsOf(auth), rolesOfUsers(auth)]);
  return { enabled, roles, users };
}

/** gRPC's INVALID_ARGUMENT (a user without a name), PERMISSION_DENIED, FAILED_PRECONDITION and UNAUTHENTICATED. */
const refusals: readonly number[] = [3, 7, 9, 16];

/** Whether the error may be temporary, such as a request forwarded to a leader that just failed (etcd waits 7 s). */
const isPassing = ({ status }: EtcdError): boolean => !refusals.some((refusal) => refusal === status);

const isVoter = (endpoint: Observation["etcd"][string] | undefined): boolean =>
  endpoint?.state === "serving" && !endpoint.status.isLearner && endpoint.status.leaderId !== "0";

const grantsOf = async (auth: MemberAuth): Promise<Record<string, readonly string[]>> =>
  ofEach(await auth.roles(deadline), async (role) => (await auth.grants(role, deadline)).map(grantText).sort());

const rolesOfUsers = async (auth: MemberAuth): Promise<Record<string, readonly string[]>> =>
  ofEach(await auth.users(deadline), (user) => auth.rolesOf(user, deadline));

async function staleUsers({ users }: NonNullable<Spec["auth"]>, { passwords }: World): Promise<readonly string[]> {
  const current = await ofEach(Object.keys(users), (user) => passwords.isCurrent(user));
  return Object.keys(current).filter((user) => current[user] === false);
}

async function unreadablePasswords(
  { users }: NonNullable<Spec["auth"]>,
  { passwords }: World,
): Promise<Record<string, string>> {
  const found = await ofEach(Object.keys(users), (user) => passwords.problem(user));
  return Object.fromEntries(Object.entries(found).flatMap(([user, why]) => (why === undefined ? [] : [[user, why]])));
}

/** The answers by name. All requests run in parallel. */
async function ofEach<T>(names: readonly string[], ask: (name: string) => Promise<T>): Promise<Record<string, T>> {
  return Object.fromEntries(await Promise.all(names.map(async (name) => [name, await ask(name)] as const)));
}

/** The user name that etcd derives from the certificate; quorate's default when the certificate cannot be read. */
export function commonNameIn(cert: string | undefined): string {
  try {
    const { subject } = parseCertificate(cert ?? "");
    return /^CN=(.*)$/m.exec(subject)?.[1] ?? rootCommonName;
  } catch {
    return rootCommonName;
  }
}

/** A cluster that is not formed yet has no users. */
export const nobody: AuthFacts = { self: rootCommonName, enabled: "no", roles: {}, users: {} };

export function authFacts(
  spec: Spec,
  observed: AuthObservation | undefined,
  isNew: boolean,
): Pick<Facts, "auth" | "lacksRoot"> {
  if (spec.auth === undefined) return {};
  if (observed?.state === "refused" && !isNew) return { lacksRoot: true };
  if (observed?.state !== "seen") return isNew ? { auth: { ...nobody, self: observed?.self ?? rootCommonName } } : {};
  const { self, enabled, roles, stale, retired = [] } = observed;
  const users = Object.entries(observed.users).map(([name, has]): [string, UserFacts] => [
    name,
    {
      roles: has,
      password: stale.includes(name) ? "stale" : "current",
      ...(retired.includes(name) && { isRetired: true }),
    },
  ]);
  return { auth: { self, enabled: enabled ? "yes" : "no", roles, users: Object.fromEntries(users) } };
}
