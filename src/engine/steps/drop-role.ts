import { adviceWord } from "../../base/errors/advice.ts";
import { authAt, authIn, needsQuorum, onAccess, withAuth } from "./ask-auth.ts";
import type { StepBase, StepKind } from "./step.ts";

/** Delete a role from etcd. */
export interface DropRole extends StepBase<"drop-role"> {
  readonly role: string;
}

export const dropRole: StepKind<DropRole> = {
  kind: "drop-role",
  ...onAccess,
  sign: () => "-",
  title: ({ role }) => `remove the role ${role}`,
  final: ({ role }) => `the permissions of ${role}: save them first with \`etcdctl role get ${adviceWord(role)}\``,
  guard({ role }, now) {
    if (role === "root") return { code: "E_AUTH_LOCKOUT", message: "quorate itself needs the role root" };
    return needsQuorum(now);
  },
  effect({ role }, now) {
    const { [role]: _gone, ...roles } = authIn(now).roles;
    const users = Object.entries(authIn(now).users).map(([name, user]) => [
      name,
      { ...user, roles: user.roles.filter((one) => one !== role) },
    ]);
    return withAuth(now, { roles, users: Object.fromEntries(users) });
  },
  async run(step, context) {
    const { role } = step;
    const auth = authAt(step, context);
    if ((await auth.roles()).includes(role)) await auth.change({ what: "drop-role", role });
  },
};
