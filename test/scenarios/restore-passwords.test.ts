import { expect, it } from "vitest";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { userDeviations } from "../../src/engine/conformance/users.ts";
import type { Observation } from "../../src/engine/observe/observation.ts";
import { FakePasswords } from "../fake/fake-passwords.ts";
import { CountingWorld, restore } from "../fake/restoring.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { withAuth } from "./changes.ts";

const spec = withAuth(sampleSpec());
const why = "the password of the user app cannot be used: /secrets/app: the file cannot be read";

it("the plan of a restore on a new machine names a password file that is missing, and is not refused", async () => {
  const world = new CountingWorld(spec);
  const passwords = new FakePasswords();
  passwords.unreadable.set("app", why);
  world.operator.passwords = passwords;
  const { plan } = await restore(world);
  expect(plan?.problems).toMatchObject([
    { code: "E_AUTH_PASSWORD", severity: "warn", message: expect.stringContaining("/secrets/app") },
  ]);
});

function foundFor(desired: Spec, unreadable: Record<string, string> = {}): string[] {
  const { enabled = true, roles = {} } = desired.auth ?? {};
  const users = { root: ["root"], app: ["app"] };
  const auth = { state: "seen", self: "root", enabled, roles, users, stale: ["app"], unreadable };
  return userDeviations(desired, { auth } as unknown as Observation).map(({ found }) => found);
}

it("a password is called another one only where a login could tell", () => {
  const auth = spec.auth!;
  const typed = { ...auth.users, app: { roles: ["app"], password: { kind: "prompt" } as const } };
  const unknown = [expect.stringMatching(/^unknown: /)];
  expect(foundFor(spec)).toEqual(["another"]);
  expect(foundFor(spec, { app: why })).toEqual([]);
  expect(foundFor({ ...spec, auth: { ...auth, users: typed } })).toEqual(unknown);
  expect(foundFor({ ...spec, auth: { ...auth, enabled: false } })).toEqual(unknown);
});
