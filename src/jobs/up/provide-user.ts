/** Gives a new client its user: in the cluster file, and in etcd, where nothing else is changed. */
import { QuorateError, QuorateErrors } from "../../base/errors/errors.ts";
import { quorateText } from "../../base/errors/instructions.ts";
import type { WeakRoles } from "../../base/versions/weak-roles.ts";
import type { AuthSpec, LiveUsers } from "../../cluster-file/auth-spec.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { withAddition, type UserAddition } from "../../cluster-file/user-addition.ts";
import { readLiveUsers } from "../../engine/observe/auth.ts";
import { readWeakRoles } from "../../engine/observe/weak-roles.ts";
import type { World } from "../../world/world.ts";
import { applyQuestion, makeChange } from "../run/change.ts";
import type { Context } from "../connect/context.ts";

export interface UsersNow {
  /** The cluster has been started. */
  readonly isFormed: boolean;
  /** undefined when etcd could not be asked. */
  readonly live: LiveUsers | undefined;
  /** Set where the version of etcd does not keep clients within their roles. */
  readonly weakRoles: WeakRoles | undefined;
}

export const usersNow = (context: Context): Promise<UsersNow> =>
  context.inApi(async (spec, api) => {
    const isFormed = (await api.ledger.formed()) !== undefined;
    if (spec.tls === undefined) return { isFormed, live: undefined, weakRoles: undefined };
    const [live, weakRoles] = await Promise.all([
      isFormed ? readLiveUsers(spec, api) : undefined,
      readWeakRoles(spec, api),
    ]);
    return { isFormed, live, weakRoles };
  });

export const specWith = (spec: Spec, addition: UserAddition | undefined): Spec =>
  spec.auth === undefined || addition === undefined ? spec : { ...spec, auth: withAddition(spec.auth, addition) };

/**
 * Gives etcd this user of the spec, with its roles, under the cluster's lock. The job that asks for it is the consent.
 * @returns why etcd does not have the user yet, as a sentence; undefined when it has
 */
export async function applyUser(
  context: Context,
  { spec, world }: { readonly spec: Spec; readonly world: World },
  name: string,
  { isFormed, live }: UsersNow,
): Promise<string | undefined> {
  const up = quorateText(spec, "up");
  if (!isFormed) return `the user ${name} exists once ${up} has started the cluster`;
  const pending = (why: string): string => `etcd lacks the rights of the user ${name} until you run ${up}: ${why}`;
  if (live === undefined || spec.auth === undefined) return pending("no member has answered");
  const own = { ...spec, auth: { ...withUserAlone(spec.auth, name), enabled: live.enabled } };
  const change = { spec: own, world, planning: { goal: "users-added" as const }, question: applyQuestion(spec) };
  try {
    const { outcome, problems, report } = await makeChange(context, change, { checkHealth: false });
    if (outcome === "done") return undefined;
    return pending(report?.failure?.message ?? problems[0]?.message ?? "its step has failed");
  } catch (error) {
    if (error instanceof QuorateError || error instanceof QuorateErrors) return pending(error.message);
    throw error;
  }
}

function withUserAlone(auth: AuthSpec, name: string): AuthSpec {
  const { users, roles } = auth;
  const held = users[name]?.roles ?? [];
  return {
    ...auth,
    exclusive: false,
    roles: Object.fromEntries(Object.entries(roles).filter(([role]) => held.includes(role))),
    users: Object.fromEntries(Object.entries(users).filter(([user]) => user === name)),
  };
}
