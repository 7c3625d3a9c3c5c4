import { expect, test } from "vitest";
import { memberSide } from "../../src/base/tls/side.ts";
import type { AuthFacts } from "../../src/engine/observe/facts.ts";
import type { ClientAccess } from "../../src/engine/plan/clients/access.ts";
import { judgeClient, type Client } from "../../src/engine/plan/clients/judge-client.ts";

const urls = (...ports: number[]): string[] => ports.map((port) => `https://10.0.0.1:${port}`);
const at = (...ports: number[]): Partial<ClientAccess> => ({ endpoints: urls(...ports), desired: urls(...ports) });
const auth: AuthFacts = {
  self: "root",
  enabled: "yes",
  roles: { app: ["readwrite /app/*"] },
  users: { app: { roles: ["app"], password: "current" } },
};
const unapplied: AuthFacts = { ...auth, users: { app: { roles: ["app"], password: "stale" } } };
const before: ClientAccess = { endpoints: urls(1, 2, 3), desired: urls(1, 2, 3), cas: ["old"], auth };
const client: Client = {
  name: "app",
  endpoints: urls(1, 2, 3),
  user: { name: "app", role: "app", prefix: "/app/", needsPassword: true },
  password: "same",
  cas: ["old"],
};

test.each<[string, Partial<Client>, Partial<ClientAccess>, string[]]>([
  ["nothing changes", {}, {}, []],
  ["all members move", {}, at(4, 5, 6), ["cut-off"]],
  ["one member moves", {}, at(1, 2, 6), ["outdated"]],
  ["a member is added", {}, at(1, 2, 3, 4), ["outdated"]],
  ["members exchange their ports", {}, at(2, 3, 1), []],
  ["an edit is not applied yet", {}, { desired: urls(4, 5, 6) }, []],
  ["it was exported ahead of the change", { endpoints: urls(4, 5, 6) }, { desired: urls(4, 5, 6) }, []],
  ["a member has yet to join again", {}, { endpoints: urls(1) }, []],
  ["its endpoints are unknown, and one closes", { endpoints: undefined }, at(1, 2, 6), ["unknown"]],
  ["its endpoints are unknown, and none closes", { endpoints: undefined }, at(1, 2, 3, 4), []],
  ["a CA is added", {}, { cas: ["old", "new"] }, ["outdated"]],
  ["its CA is dropped", {}, { cas: ["new"] }, ["cut-off"]],
  [
    "it trusts both CAs, and its issuer is dropped",
    { cas: ["old", "new"], issuer: "old" },
    { cas: ["new"] },
    ["cut-off"],
  ],
  [
    "its issuer is dropped, and no member asks for a certificate",
    { cas: ["old", "new"], issuer: "old" },
    { cas: ["new"], listeners: [memberSide("a", "client", {}, {})] },
    [],
  ],
  ["no host shows its CAs", {}, { cas: [] }, []],
  ["its user is removed", {}, { auth: { ...auth, users: {} } }, ["cut-off"]],
  ["its user is unknown, and one is removed", { user: undefined }, { auth: { ...auth, users: {} } }, ["unknown"]],
  ["authentication is off", {}, { auth: { ...auth, enabled: "no", users: {} } }, []],
  ["users cannot be read", {}, { auth: undefined }, []],
  ["its role may only read", {}, { auth: { ...auth, roles: { app: ["read /app/*"] } } }, ["cut-off"]],
  ["it has no password", { password: "none" }, {}, ["cut-off"]],
  ["a new password is applied", { password: "other" }, {}, ["cut-off"]],
  ["a new password is only in the file", { password: "other" }, { auth: unapplied }, []],
])("a client's faults when %s", (_, has, change, states) => {
  expect(judgeClient({ ...client, ...has }, before, { ...before, ...change }).map(({ state }) => state)).toEqual(
    states,
  );
});

test("a password that is typed anew may cut a client off", () => {
  const faults = judgeClient({ ...client, password: undefined }, { ...before, auth: unapplied }, before);
  expect(faults).toMatchObject([{ state: "unknown", mendedIn: "client" }]);
});
