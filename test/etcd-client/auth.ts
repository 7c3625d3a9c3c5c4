/** Users, roles and permissions. */
import { Permission_Type } from "../../src/adapters/etcd/proto/auth.ts";
import {
  AuthDefinition,
  AuthDisableRequest,
  AuthEnableRequest,
  AuthRoleAddRequest,
  AuthRoleDeleteRequest,
  AuthRoleGetRequest,
  AuthRoleGrantPermissionRequest,
  AuthRoleListRequest,
  AuthRoleRevokePermissionRequest,
  AuthStatusRequest,
  AuthUserAddRequest,
  AuthUserChangePasswordRequest,
  AuthUserDeleteRequest,
  AuthUserGetRequest,
  AuthUserGrantRoleRequest,
  AuthUserListRequest,
  AuthUserRevokeRoleRequest,
  AuthenticateRequest,
  type AuthRoleGetResponse,
  type AuthRoleListResponse,
  type AuthStatusResponse,
  type AuthUserGetResponse,
  type AuthUserListResponse,
  type AuthenticateResponse,
} from "../../src/adapters/etcd/proto/rpc.ts";
import type { CallOptions } from "../../src/adapters/etcd/transport/call.ts";
import { methodOf, type Method } from "../../src/adapters/etcd/transport/method.ts";
import { bytesOf, type Bytes } from "../../src/adapters/etcd/keys/bytes.ts";
import type { Caller } from "../../src/adapters/etcd/transport/caller.ts";

export type PermissionKind = "read" | "write" | "readwrite";

/** Every call rejects with EtcdError. Passwords are sent to etcd in plaintext, so use TLS. */
export interface Auth {
  /** Requires the user root with the role root. */
  enable(call?: CallOptions): Promise<void>;
  disable(call?: CallOptions): Promise<void>;
  /** 3.5+. */
  status(call?: CallOptions): Promise<AuthStatusResponse>;
  authenticate(name: string, password: string, call?: CallOptions): Promise<AuthenticateResponse>;
  /** @param password undefined: the user can authenticate only with a client certificate with this CN (3.4+). */
  userAdd(name: string, password: string | undefined, call?: CallOptions): Promise<void>;
  userGet(name: string, call?: CallOptions): Promise<AuthUserGetResponse>;
  userList(call?: CallOptions): Promise<AuthUserListResponse>;
  userDelete(name: string, call?: CallOptions): Promise<void>;
  userChangePassword(name: string, password: string, call?: CallOptions): Promise<void>;
  userGrantRole(user: string, role: string, call?: CallOptions): Promise<void>;
  userRevokeRole(name: string, role: string, call?: CallOptions): Promise<void>;
  roleAdd(name: string, call?: CallOptions): Promise<void>;
  roleGet(role: string, call?: CallOptions): Promise<AuthRoleGetResponse>;
  roleList(call?: CallOptions): Promise<AuthRoleListResponse>;
  roleDelete(role: string, call?: CallOptions): Promise<void>;
  /** @param rangeEnd undefined: only this key; see prefixEnd for all keys with a prefix. */
  roleGrantPermission(
    role: string,
    kind: PermissionKind,
    key: Bytes,
    rangeEnd?: Bytes,
    call?: CallOptions,
  ): Promise<void>;
  roleRevokePermission(role: string, key: Bytes, rangeEnd?: Bytes, call?: CallOptions): Promise<void>;
}

const kinds: Record<PermissionKind, Permission_Type> = {
  read: Permission_Type.READ,
  write: Permission_Type.WRITE,
  readwrite: Permission_Type.READWRITE,
};

export function authOf(caller: Caller): Auth {
  const { methods } = AuthDefinition;
  /** For the RPCs whose response contains only a header. */
  const send = async <Request>(
    definition: Parameters<typeof methodOf<Request, unknown>>[1],
    request: Request,
    call?: CallOptions,
  ): Promise<void> => {
    await caller.unary(methodOf(AuthDefinition, definition), request, call);
  };
  const query = <Request, Response>(
    definition: Parameters<typeof methodOf<Request, Response>>[1],
    request: Request,
    call?: CallOptions,
  ): Promise<Response> => {
    const method: Method<Request, Response> = methodOf(AuthDefinition, definition);
    return caller.unary(method, request, call);
  };
  return {
    enable: (call) => send(methods.authEnable, AuthEnableRequest.create(), call),
    disable: (call) => send(methods.authDisable, AuthDisableRequest.create(), call),
    status: (call) => query(methods.authStatus, AuthStatusRequest.create(), call),
    authenticate: (name, password, call) =>
      query(methods.authenticate, AuthenticateRequest.create({ name, password }), call),
    userAdd: (name, password, call) => {
      const options = { noPassword: password === undefined };
      return send(methods.userAdd, AuthUserAddRequest.create({ name, password: password ?? "", options }), call);
    },
    userGet: (name, call) => query(methods.userGet, AuthUserGetRequest.create({ name }), call),
    userList: (call) => query(methods.userList, AuthUserListRequest.create(), call),
    userDelete: (name, call) => send(methods.userDelete, AuthUserDeleteRequest.create({ name }), call),
    userChangePassword: (name, password, call) =>
      send(methods.userChangePassword, AuthUserChangePasswordRequest.create({ name, password }), call),
    userGrantRole: (user, role, call) =>
      send(methods.userGrantRole, AuthUserGrantRoleRequest.create({ user, role }), call),
    userRevokeRole: (name, role, call) =>
      send(methods.userRevokeRole, AuthUserRevokeRoleRequest.create({ name, role }), call),
    roleAdd: (name, call) => send(methods.roleAdd, AuthRoleAddRequest.create({ name }), call),
    roleGet: (role, call) => query(methods.roleGet, AuthRoleGetRequest.create({ role }), call),
    roleList: (call) => query(methods.roleList, AuthRoleListRequest.create(), call),
    roleDelete: (role, call) => send(methods.roleDelete, AuthRoleDeleteRequest.create({ role }), call),
    roleGrantPermission: (name, kind, key, rangeEnd = "", call) => {
      const perm = { permType: kinds[kind], key: bytesOf(key), rangeEnd: bytesOf(rangeEnd) };
      return send(methods.roleGrantPermission, AuthRoleGrantPermissionRequest.create({ name, perm }), call);
    },
    roleRevokePermission: (role, key, rangeEnd = "", call) => {
      const request = { role, key: bytesOf(key), rangeEnd: bytesOf(rangeEnd) };
      return send(methods.roleRevokePermission, AuthRoleRevokePermissionRequest.create(request), call);
    },
  };
}
