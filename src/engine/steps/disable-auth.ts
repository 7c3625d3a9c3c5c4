import { authAt, needsQuorum, onAccess, withAuth } from "./ask-auth.ts";
import type { StepBase, StepKind } from "./step.ts";

/** From now on every client certificate gives full access. Users and roles stay. */
export type DisableAuth = StepBase<"disable-auth">;

export const disableAuth: StepKind<DisableAuth> = {
  kind: "disable-auth",
  ...onAccess,
  sign: () => "!",
  title: () => "disable authentication: every client certificate gets full access",
  guard: (_step, now) => needsQuorum(now),
  effect: (_step, now) => withAuth(now, { enabled: "no" }),
  async run(step, context) {
    const auth = authAt(step, context);
    if (await auth.isEnabled()) await auth.switchTo("disable");
  },
};
