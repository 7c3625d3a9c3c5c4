/** Users are written into a cluster file without a change to anything else. */
import { expect, test } from "vitest";
import { parseSpec } from "../../src/cluster-file/load.ts";
import { textWithUsers } from "../../src/cluster-file/text/added-users.ts";
import { additionFor, additionForClient, type UserAddition } from "../../src/cluster-file/user-addition.ts";

const options = { file: "/srv/cluster.yaml", env: { NAME: "prod" } };
const before = "# Ours\nname:   ${NAME}\nmembers: {a: 10.0.0.1,   b: 10.0.0.2, c: 10.0.0.3}\n\n# Who may\n";
const after = "\n\n# The end\netcd: {version: '3.5.30'}\n";
const app: UserAddition = { name: "app", roles: ["app"], newRoles: { app: ["readwrite /app/*"] }, hasPassword: false };
const specWith = (auth: string) => {
  const spec = parseSpec(`${before}auth: ${auth}`, options);
  return { members: spec.members, auth: spec.auth! };
};

test.each([
  "auth:\n  enabled: true",
  "auth: { enabled: true }",
  "auth: {}",
  "auth:\n    enabled: yes # why\n    users:\n        # The first\n        other: { certificate: true }",
  "auth:\n  enabled: true\n  roles:\n  users:",
  "auth:\n  roles: { old: [read /old] }\n  users:\n    app:\n      roles: old\n      password: prompt",
])("%j gets the user, and the rest keeps every character", (section) => {
  for (const lineEnd of ["\n", "\r\n"]) {
    const saved = (text: string): string => text.replaceAll("\n", lineEnd);
    const text = textWithUsers(saved(before + section + after), options, [app]) ?? "";
    expect([text.startsWith(saved(before)), text.endsWith(saved(after))]).toEqual([true, true]);
    expect(text.match(/#.*\w/g)).toEqual((before + section + after).match(/#.*\w/g));
    const { auth } = parseSpec(text, options);
    expect(auth?.roles["app"]).toEqual(["readwrite /app/*"]);
    expect(auth?.users["app"]?.roles).toContain("app");
  }
});

test("a file in JSON's form gets the user too", () => {
  const file = { name: "x", auth: { enabled: true }, members: { a: "10.0.0.1", b: "10.0.0.2", c: "10.0.0.3" } };
  const text = textWithUsers(JSON.stringify(file, undefined, 2), options, [{ ...app, hasPassword: true }]) ?? "";
  expect(parseSpec(text, options).auth?.users["app"]).toEqual({ roles: ["app"], password: { kind: "generated" } });
});

test("a key that looks like a variable stays text", () => {
  const addition = { ...app, newRoles: { app: ["read /${NAME}/*"] } };
  const text = textWithUsers(`${before}auth: {}`, options, [addition]) ?? "";
  expect(parseSpec(text, options).auth?.roles["app"]).toEqual(["read /${NAME}/*"]);
});

test("a user whose lines another one shares by an anchor is not edited", () => {
  const text = `${before}auth:\n  users:\n    app: &both { certificate: true }\n    other: *both\n`;
  expect(textWithUsers(text, options, [app])).toBeUndefined();
});

test("a role is never widened, neither the file's nor one that only etcd has", () => {
  const { auth } = specWith("{ roles: { app: [read /old] } }");
  const live = { enabled: true, roles: { "app-2": ["read /theirs"] }, users: {} };
  const wanted = { name: "app", role: "app", roles: [], grants: ["read /new"], hasPassword: false };
  expect(additionFor(auth, wanted, live).newRoles).toEqual({ "app-3": ["read /new"] });
});

const flannel = { name: "flannel", role: "flannel", prefix: "/net/", needsPassword: false };

test.each([
  ["a user of the file", "{ users: { app: { certificate: true } } }", "app", {}],
  ["a member", "{}", "a", {}],
  ["a user that only etcd has", "{}", "flannel", { flannel: ["theirs"] }],
])("an export gives nothing to the name of %s", (_, auth, name, users) => {
  const live = { enabled: true, roles: {}, users };
  expect(additionForClient(specWith(auth), { ...flannel, name }, live)).toBeUndefined();
});

test("a prefix is granted as the text that it is, never as a range", () => {
  const addition = additionForClient(specWith("{}"), { ...flannel, prefix: "/a .. /z/" });
  expect(addition?.newRoles).toEqual({ flannel: ["readwrite /a\\x20..\\x20/z/*"] });
});
