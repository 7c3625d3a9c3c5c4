import { QuorateError } from "../../base/errors/errors.ts";
import { authAt, authIn, needsQuorum, onAccess, withAuth } from "./ask-auth.ts";
import type { StepBase, StepKind } from "./step.ts";

/** From now on etcd authenticates every client. */
export interface EnableAuth extends StepBase<"enable-auth"> {
  /** quorate's user name in etcd. */
  readonly self: string;
}

export const enableAuth: StepKind<EnableAuth> = {
  kind: "enable-auth",
  ...onAccess,
  sign: () => "!",
  title: ({ self }) => `enable authentication (quorate connects as ${self}); clients without a user are refused`,
  guard({ self }, now) {
    const { users } = authIn(now);
    const lacking = ["root", self].find((user) => users[user]?.roles.includes("root") !== true);
    if (lacking !== undefined)
      return { code: "E_AUTH_LOCKOUT", message: `the user ${lacking} does not have the role root` };
    return needsQuorum(now);
  },
  effect: (_step, now) => withAuth(now, { enabled: "yes" }),
  /** Check the roles in etcd again: without the role root, quorate could not disable authentication. */
  async run(step, context) {
    const auth = authAt(step, context);
    for (const user of new Set(["root", step.self])) {
      const roles = await auth.rolesOf(user);
      if (!roles.includes("root"))
        throw new QuorateError("E_AUTH_LOCKOUT", `the user ${user} does not have the role root`, {
          where: step.member,
        });
    }
    await auth.switchTo("enable");
  },
};
