import { byHand, quorate } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Hidden } from "../../adapters/pki/passwords.ts";
import { authAt, authIn, needsQuorum, onAccess, withAuth, type AskedAuth } from "./ask-auth.ts";
import type { StepBase, StepContext, StepKind } from "./step.ts";

/** Create or change a user: its roles, and the password that its source has when the step runs. */
export interface PutUser extends StepBase<"put-user"> {
  readonly user: string;
  /** Sorted. */
  readonly roles: readonly string[];
  readonly comesWith: "password" | "certificate";
  /** What to change; all: the user is new. */
  readonly what: "all" | "roles" | "password";
}

export const putUser: StepKind<PutUser> = {
  kind: "put-user",
  ...onAccess,
  sign: ({ what }) => (what === "all" ? "+" : "~"),
  title({ user, roles, comesWith, what }) {
    const has = roles.length === 0 ? "no role" : `${roles.length === 1 ? "the role" : "the roles"} ${roles.join(", ")}`;
    const way = comesWith === "password" ? "a password" : "its certificate alone";
    if (what === "roles") return `set the roles of the user ${user}: ${has}`;
    if (what === "password") return `set how the user ${user} logs in: ${way}`;
    return `create the user ${user} with ${has} and ${way}`;
  },
  guard({ user, roles }, now) {
    if ((user === "root" || user === authIn(now).self) && !roles.includes("root"))
      return { code: "E_AUTH_LOCKOUT", message: `${user} is quorate's own user, and needs the role root` };
    return needsQuorum(now);
  },
  effect: ({ user, roles }, now) =>
    withAuth(now, { users: { ...authIn(now).users, [user]: { roles, password: "current" } } }),
  async run(step, context) {
    const { user } = step;
    const { passwords } = context.world;
    const auth = authAt(step, context);
    const exists = (await auth.users()).includes(user);
    const current = exists && (await passwords.isCurrent(user));
    const password = current ? undefined : await passwords.of(user, true);
    if (!exists) {
      await passwords.beginChange(user, "creation");
      await auth.change({ what: "add-user", user, password: password?.reveal() });
    } else if (!current) await changeWayIn(auth, step, context, password);
    await setRoles(auth, step);
    // Record the password only after etcd has accepted it, so that the next run repeats an interrupted change.
    if (!current) await passwords.record(user, password);
  },
};

/** Change how the user logs in. etcd changes a password on all members at once, so exactly one is valid. */
async function changeWayIn(
  auth: AskedAuth,
  step: PutUser,
  { world }: StepContext,
  password: Hidden | undefined,
): Promise<void> {
  const { user } = step;
  const applied = await world.passwords.kindApplied(user);
  if (applied === "none" || password === undefined) return makeAnew(auth, step, world, password);
  const enabled = await auth.isEnabled();
  if (enabled && (await auth.accepts(user, password))) return undefined;
  await world.passwords.beginChange(user, "password");
  await auth.change({ what: "set-password", user, password: password.reveal() });
  if (enabled && !(await auth.accepts(user, password))) await makeAnew(auth, step, world, password);
  return undefined;
}

/** Create the user again, since etcd fixes at its creation whether a user has a password. */
async function makeAnew(
  auth: AskedAuth,
  step: PutUser,
  { passwords }: StepContext["world"],
  password: Hidden | undefined,
): Promise<void> {
  const { user } = step;
  if (user === "root" && (await auth.isEnabled()))
    throw new QuorateError(
      "E_AUTH_LOCKOUT",
      "how root logs in can only be changed by creating the user again, and etcd does not delete root while authentication is on",
      {
        where: step.member,
        remedies: [byHand`write \`enabled: false\` under \`auth\`, run ${quorate("up")}, and turn it on again`],
      },
    );
  await passwords.beginChange(user, "password");
  await auth.change({ what: "drop-user", user });
  await auth.change({ what: "add-user", user, password: password?.reveal() });
}

/** Roles that the user keeps are never interrupted. */
async function setRoles(auth: AskedAuth, step: PutUser): Promise<void> {
  const { user, roles } = step;
  const before = await auth.rolesOf(user);
  for (const role of roles.filter((one) => !before.includes(one))) await auth.change({ what: "give-role", user, role });
  for (const role of before.filter((one) => !roles.includes(one))) await auth.change({ what: "take-role", user, role });
}
