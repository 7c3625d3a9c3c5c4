import { expect, it } from "vitest";
import { kindOf } from "../../src/jobs/export/clients/client-request.ts";
import { missingLines } from "../../src/cluster-file/needed-user.ts";

const flannel = { name: "flannel", role: "flannel", prefix: "/net/", needsPassword: false };
const withGrants = (...grants: string[]) => ({
  roles: { flannel: grants },
  users: { flannel: { roles: ["flannel"], password: undefined } },
});

it.each([["readwrite /net/*"], ["readwrite *"], ["readwrite /a .."], ["read /n*", "write /a .. /o"]])(
  "uses a user with the grant %s",
  (...grants) => expect(missingLines(withGrants(...grants), flannel)).toEqual([]),
);

it.each(["read /net/*", "readwrite /net/", "readwrite /net/subnets/*", "readwrite /a .. /net/z"])(
  "asks for a further role beside the grant %s",
  (grant) =>
    expect(missingLines(withGrants(grant), flannel)).toEqual([
      "under auth.roles:",
      "flannel-2: [readwrite /net/*]",
      "under auth.users, in place of this user:",
      "flannel: { roles: [flannel, flannel-2], certificate: true }",
    ]),
);

it("asks only for a password when a client of the gateway has its rights", () => {
  expect(missingLines(withGrants("readwrite *"), { ...flannel, needsPassword: true })).toEqual([
    "under auth.users, in place of this user:",
    "flannel: { roles: [flannel], password: generated }",
  ]);
});

it.each([{ hostDir: "relative" }, { hostDir: "/a b" }, { scope: "a/*" }, { etcdUser: "" }])("refuses %o", (more) => {
  expect(() => kindOf({ client: "patroni", out: "out", ...more })).toThrow("is not valid");
});
