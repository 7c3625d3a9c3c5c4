import { authAt, authIn, needsQuorum, onAccess, withAuth } from "./ask-auth.ts";
import type { StepBase, StepKind } from "./step.ts";

/** Delete a user from etcd. */
export interface DropUser extends StepBase<"drop-user"> {
  readonly user: string;
}

export const dropUser: StepKind<DropUser> = {
  kind: "drop-user",
  ...onAccess,
  sign: () => "-",
  title: ({ user }) => `remove the user ${user}`,
  final: ({ user }) => `the password and the roles of ${user}, which are not in the cluster file`,
  guard({ user }, now) {
    if (user === "root" || user === authIn(now).self)
      return { code: "E_AUTH_LOCKOUT", message: `${user} is quorate's own user` };
    return needsQuorum(now);
  },
  effect({ user }, now) {
    const { [user]: _gone, ...users } = authIn(now).users;
    return withAuth(now, { users });
  },
  async run(step, context) {
    const { user } = step;
    const auth = authAt(step, context);
    const { passwords } = context.world;
    await passwords.beginChange(user, "removal");
    if ((await auth.users()).includes(user)) await auth.change({ what: "drop-user", user });
    await passwords.recordRemoval(user);
  },
};
