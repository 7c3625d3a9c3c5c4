/** Plans for users and roles in etcd. */
import { expect, it } from "vitest";
import type { AuthSpec } from "../../src/cluster-file/auth-spec.ts";
import type { AuthFacts } from "../../src/engine/observe/facts.ts";
import { pageOf } from "./outline.ts";
import { otherwise, type Otherwise } from "./world-of.ts";

const root = { roles: ["root"], password: undefined };
const desired: AuthSpec = {
  ...{ enabled: true, exclusive: false, roles: { root: [], reader: ["read /a"] } },
  acceptsWeakRoles: true,
  users: { root, quorate: root, app: { roles: ["reader"], password: { kind: "env", name: "APP" } } },
};
const unconfigured: AuthFacts = { self: "quorate", enabled: "no", roles: {}, users: {} };
const configured: AuthFacts = {
  ...{ self: "quorate", enabled: "yes", roles: desired.roles },
  users: {
    ...{ root: { roles: ["root"], password: "current" }, quorate: { roles: ["root"], password: "current" } },
    app: { roles: ["reader"], password: "current" },
  },
};
const app = (change: Partial<AuthFacts["users"][string]>): AuthFacts => ({
  ...configured,
  users: { ...configured.users, app: { roles: ["reader"], password: "current", ...change } },
});
const more: AuthFacts = {
  ...{ ...configured, roles: { ...configured.roles, writer: ["write /"] } },
  users: { ...configured.users, old: { roles: ["writer"], password: "current" } },
};

const cases: Readonly<Record<string, readonly [AuthSpec | undefined, AuthFacts | undefined, Otherwise?]>> = {
  "authentication is not set up yet": [desired, unconfigured],
  "users and roles match the file": [desired, configured],
  "the file does not configure authentication": [undefined, configured],
  "users and roles are unknown": [desired, undefined],
  "a password may be outdated": [desired, app({ password: "stale" })],
  "a user lacks a role": [desired, app({ roles: [] })],
  "a role has different permissions": [desired, { ...configured, roles: { root: [], reader: ["read /b"] } }],
  "authentication is to be disabled": [{ ...desired, enabled: false }, configured],
  "authentication is to stay disabled": [
    { ...desired, enabled: false },
    { ...configured, enabled: "no" },
  ],
  "etcd has other users and roles": [desired, more],
  "etcd has other users and roles, and the file is exclusive": [{ ...desired, exclusive: true }, more],
  "etcd has other users and roles, the file is exclusive, and authentication is to be disabled": [
    { ...desired, exclusive: true, enabled: false, users: { root } },
    more,
  ],
  "the file lacks the user of quorate": [{ ...desired, users: { root } }, unconfigured],
  "the user of quorate lacks the root role": [
    { ...desired, users: { root, quorate: { ...root, roles: ["reader"] } } },
    unconfigured,
  ],
  "the file lacks the user of quorate, and authentication is to stay disabled": [
    { ...desired, enabled: false, users: { root } },
    unconfigured,
  ],
  "the first member runs but does not serve": [desired, unconfigured, { members: "hung; level (leads); level" }],
  "the first member is a learner": [desired, unconfigured, { members: "learner; level (leads); level" }],
  "one of three members cannot be reached": [desired, unconfigured, { members: "level; level (leads); cut off, dead" }],
  "the cluster has no quorum": [desired, unconfigured, { members: "level; cut off, dead; cut off, dead" }],
};

it("plans for users and roles", async () => {
  const page = pageOf(
    Object.entries(cases).map(([title, [auth, now, other = {}]]) => [
      title,
      otherwise({ ...other, spec: { auth }, facts: { auth: now } }),
    ]),
  );
  await expect(page).toMatchFileSnapshot("__golden__/auth.txt");
});
