import { grantText, parseGrant } from "../../cluster-file/grant.js";
import { authAt, authIn, needsQuorum, onAccess, withAuth } from "./ask-auth.js";
import type { StepBase, StepKind } from "./step.js";

/** Create a role, or change it to exactly these permissions. Permissions that it keeps are never interrupted. */
export interface PutRole extends StepBase<"put-role"> {
  readonly role: string;
  /** Texts of grants, sorted. */
  readonly grants: readonly string[];
  readonly isNew: boolean;
}

export const putRole: StepKind<PutRole> = {
  kind: "put-role",
  ...onAccess,
  sign: ({ isNew }) => (isNew ? "+" : "~"),
  title({ role, grants, isNew }) {
    const may = grants.length === 0 ? "" : `: ${grants.join(", ")}`;
    return isNew ? `create the role ${role}${may}` : `set the permissions of the role ${role}${may}`;
  },
  guard: (_step, now) => needsQuorum(now),
  effect: (step, now) => withAuth(now, { roles: { ...authIn(now).roles, [step.role]: step.grants } }),
  async run(step, context) {
    const { role } = step;
    const auth = authAt(step, context);
    const exists = (await auth.roles()).includes(role);
    if (!exists) await auth.change({ what: "add-role", role });
    const before = exists ? await auth.grants(role) : [];
    const desired = step.grants.flatMap((text) => parseGrant(text) ?? []);
    for (const grant of desired)
      if (!before.some((one) => grantText(one) === grantText(grant))) await auth.change({ what: "grant", role, grant });
    for (const grant of before)
      if (!desired.some(({ key, end }) => key === grant.key && end === grant.end))
        await auth.change({ what: "revoke", role, grant });
  },
};
