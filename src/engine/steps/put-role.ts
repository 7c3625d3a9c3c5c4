import { grantText, parseGrant, type Grant } from "../../cluster-file/grant.ts";
import { authAt, authIn, needsQuorum, onAccess, withAuth } from "./ask-auth.ts";
import type { StepBase, StepKind } from "./step.ts";

/**
 * Create a role, or change it to exactly these permissions. Permissions that it keeps are not interrupted, except
 * for the instant between two requests where etcd cannot change a grant in place.
 */
export interface PutRole extends StepBase<"put-role"> {
  readonly role: string;
  /** Texts of grants, sorted. */
  readonly grants: readonly string[];
  readonly isNew: boolean;
}

const hasSameKeys = (a: Grant, b: Grant): boolean => a.key === b.key && a.end === b.end;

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
    // A second revocation of the same keys would fail.
    for (const [index, grant] of before.entries())
      if (![...desired, ...before.slice(0, index)].some((one) => hasSameKeys(one, grant)))
        await auth.change({ what: "revoke", role, grant });
    // etcd changes only the first grant that begins at a key. For another one it adds a second, and keeps the old
    // rights (etcd-io/etcd#21845). A revocation takes both.
    const after = exists ? await auth.grants(role) : [];
    for (const grant of desired.filter((one) => after.filter((other) => hasSameKeys(one, other)).length > 1)) {
      await auth.change({ what: "revoke", role, grant });
      await auth.change({ what: "grant", role, grant });
    }
  },
};
