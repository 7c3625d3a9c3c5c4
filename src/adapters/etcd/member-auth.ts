/** Users and roles at one member. */
import type { Grant } from "../../cluster-file/grant.ts";
import { EtcdError, type AuthChange, type MemberAuth } from "./cluster.ts";
import type { Permission } from "./proto/auth.ts";
import { AuthDefinition } from "./proto/rpc.ts";
import { serviceOf, type Caller } from "./transport/caller.ts";
import { grpcStatus } from "./transport/status.ts";

const { methods } = AuthDefinition;
/** In the order of etcd's Permission.Type. */
const kinds: readonly Grant["kind"][] = ["read", "write", "readwrite"];

export const grantOf = ({ permType, key, rangeEnd }: Permission): Grant => ({
  kind: kinds[permType] ?? "readwrite",
  key: Buffer.from(key).toString("latin1"),
  end: Buffer.from(rangeEnd).toString("latin1"),
});

export const permissionOf = (grant: Grant): Permission => ({
  permType: kinds.indexOf(grant.kind) as Permission["permType"],
  ...rangeOf(grant),
});

const authOf = (caller: Caller) => serviceOf(caller, AuthDefinition);
type Auth = ReturnType<typeof authOf>;

export function memberAuth(caller: Caller): MemberAuth {
  const auth = authOf(caller);
  return {
    isEnabled: (deadline) => isEnabled(auth, deadline),
    roles: async (deadline) => (await auth(methods.roleList, {}, deadline)).roles.toSorted(),
    async grants(role, deadline) {
      if (role === "root") return [];
      const { perm } = await auth(methods.roleGet, { role }, deadline);
      return perm.map((one) => grantOf(one));
    },
    users: async (deadline) => (await auth(methods.userList, {}, deadline)).users.toSorted(),
    rolesOf: async (name, deadline) => (await auth(methods.userGet, { name }, deadline)).roles.toSorted(),
    change: async (change, deadline) => void (await request(auth, change, deadline)),
  };
}

/** etcd before 3.5 has no call for this, so the state is read from the error of a login without a user name. */
async function isEnabled(auth: Auth, deadline: number): Promise<boolean> {
  try {
    return (await auth(methods.authStatus, {}, deadline)).enabled;
  } catch (error) {
    if (!(error instanceof EtcdError) || error.status !== grpcStatus.UNIMPLEMENTED) throw error;
  }
  try {
    await auth(methods.authenticate, {}, deadline);
    return true;
  } catch (error) {
    if (!(error instanceof EtcdError)) throw error;
    if (error.status === grpcStatus.FAILED_PRECONDITION) return false;
    if (error.status === grpcStatus.INVALID_ARGUMENT) return true;
    throw error;
  }
}

function request(auth: Auth, change: AuthChange, deadline: number): Promise<unknown> {
  switch (change.what) {
    case "add-role":
      return auth(methods.roleAdd, { name: change.role }, deadline);
    case "drop-role":
      return auth(methods.roleDelete, { role: change.role }, deadline);
    case "grant":
      return auth(methods.roleGrantPermission, { name: change.role, perm: permissionOf(change.grant) }, deadline);
    case "revoke":
      return auth(methods.roleRevokePermission, { role: change.role, ...rangeOf(change.grant) }, deadline);
    case "add-user": {
      const { user: name, password } = change;
      return auth(methods.userAdd, { name, password, options: { noPassword: password === undefined } }, deadline);
    }
    case "drop-user":
      return auth(methods.userDelete, { name: change.user }, deadline);
    case "give-role":
      return auth(methods.userGrantRole, { user: change.user, role: change.role }, deadline);
    case "take-role":
      return auth(methods.userRevokeRole, { name: change.user, role: change.role }, deadline);
    case "set-password":
      return auth(methods.userChangePassword, { name: change.user, password: change.password }, deadline);
    case "authenticate":
      return auth(methods.authenticate, { name: change.user, password: change.password }, deadline);
    case "enable":
      return auth(methods.authEnable, {}, deadline);
    case "disable":
      return auth(methods.authDisable, {}, deadline);
  }
}

const rangeOf = ({ key, end }: Grant): { key: Uint8Array; rangeEnd: Uint8Array } => ({
  key: Buffer.from(key, "latin1"),
  rangeEnd: Buffer.from(end, "latin1"),
});
