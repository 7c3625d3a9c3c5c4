/**
 * Where etcd's roles do not hold, a plan makes no new limited user or key, and holds up nothing else.
 * @module-tag slow
 */
import { expect, test, vi } from "vitest";
import type { AuthSpec } from "../../src/cluster-file/auth-spec.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { attempt, factsNow, type Attempt } from "../fake/attempt.ts";
import { ClientsWorld, withClients } from "../fake/clients/clients-world.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const root = { roles: ["root"], password: undefined };
const onlyRoot: AuthSpec = { enabled: true, exclusive: false, roles: { root: [] }, users: { root } };
const withApp: AuthSpec = {
  ...onlyRoot,
  roles: { root: [], app: ["readwrite /app/*"] },
  users: { root, app: { roles: ["app"], password: undefined } },
};
const accepting = (auth: AuthSpec): AuthSpec => ({ ...auth, acceptsWeakRoles: true });
const specOf = (auth: AuthSpec, version = "3.5.30"): Spec => ({ ...sampleSpec({ version }), auth });

const problemsOf = ({ plan }: Attempt): string[] | undefined =>
  plan?.problems.filter(({ code }) => code === "E_WEAK_ROLES").map(({ severity }) => severity);

const usersOf = async (world: FakeWorld): Promise<string[]> =>
  Object.keys((await factsNow(world)).auth?.users ?? {}).toSorted();

async function running(auth: AuthSpec): Promise<FakeWorld> {
  const world = new FakeWorld(specOf(auth));
  expect((await attempt(world)).report?.outcome).toBe("done");
  return world;
}

test("a new cluster with a limited user is refused, with the version and the field that mend it", async () => {
  const { plan } = await attempt(new FakeWorld(specOf(withApp)));
  expect(plan).toMatchObject({ stages: [], problems: [{ code: "E_WEAK_ROLES", severity: "refuse" }] });
  expect(plan?.problems[0]?.next).toBe(
    "write `version: 3.5.37` under `etcd` in the cluster file; or accept the risk with `accept-weak-roles: true` under `auth` in the cluster file",
  );
});

test.each([
  ["a sound version", specOf(withApp, "3.5.37")],
  ["the field", specOf(accepting(withApp))],
  ["no limited user", specOf({ ...onlyRoot, users: { root, api: root } })],
  ["no authentication", specOf({ ...withApp, enabled: false })],
])("with %s, nothing is refused", async (_, spec) => {
  const ended = await attempt(new FakeWorld(spec));
  expect([problemsOf(ended), ended.report?.outcome]).toEqual([[], "done"]);
});

test("the advised upgrade works with the user in the file, and creates it", async () => {
  const world = await running(onlyRoot);
  const { plan } = await attempt(world, { spec: specOf(withApp) });
  expect(plan?.problems[0]?.commands).toEqual([["quorate", "upgrade", "--to", "3.5.37"]]);
  expect((await attempt(world, { spec: specOf(withApp, "3.5.37") })).report?.outcome).toBe("done");
  expect(await usersOf(world)).toEqual(["app", "root"]);
});

test("an upgrade that is only in the file lets no export's user through", async () => {
  const world = await running(onlyRoot);
  const ended = await attempt(world, { goal: "users-added", spec: specOf(withApp, "3.5.37") });
  expect(problemsOf(ended)).toEqual(["refuse"]);
});

test("a user that exists needs no field", async () => {
  const world = await running(accepting(withApp));
  const roles = { root: [], app: ["read /app/*"] };
  const ended = await attempt(world, { spec: specOf({ ...withApp, roles }) });
  expect([problemsOf(ended), ended.report?.outcome]).toEqual([[], "done"]);
});

test("authentication is enabled for users that exist, with a warning", async () => {
  const world = await running({ ...withApp, enabled: false });
  const ended = await attempt(world, { spec: specOf(withApp) });
  expect([problemsOf(ended), ended.report?.outcome]).toEqual([["warn"], "done"]);
});

test("a member that is down is started, and the new user is left out", async () => {
  const world = await running(onlyRoot);
  await attempt(world, { goal: "member-stopped", only: ["b"] });
  const ended = await attempt(world, { spec: specOf(withApp) });
  expect([problemsOf(ended), ended.report?.outcome]).toEqual([["degraded"], "degraded"]);
  expect((await factsNow(world)).members["b"]?.serving).toBe("yes");
  expect(await usersOf(world)).toEqual(["root"]);
});

const flannel = "{ flannel: { hosts: n1 } }";

test("a listed flannel gets no first key, also where its user exists", async () => {
  const roles = { root: [], flannel: ["readwrite /kubernetes/network/*"] };
  const auth = { ...onlyRoot, roles, users: { root, flannel: { roles: ["flannel"], password: undefined } } };
  const world = new ClientsWorld(withClients(specOf(auth), flannel));
  expect((await attempt(world, { spec: specOf(accepting(auth)) })).report?.outcome).toBe("done");
  expect((await attempt(world)).plan?.problems).toContainEqual(
    expect.objectContaining({ severity: "refuse", message: expect.stringContaining("the key for flannel on n1") }),
  );
  await attempt(world, { goal: "member-stopped", only: ["b"] });
  expect(problemsOf(await attempt(world))).toEqual(["degraded"]);
  expect([world.issued, (await factsNow(world)).members["b"]?.serving]).toEqual([0, "yes"]);
});

test("a listed flannel that has a key is renewed without the field", async () => {
  const world = await ClientsWorld.running(specOf(accepting(onlyRoot)), flannel);
  world.unfitUpTo = world.issued;
  expect((await world.change(specOf(onlyRoot))).report?.outcome).toBe("done");
  expect(world.issued).toBe(world.unfitUpTo + 1);
});

test.each([
  ["systemd", true],
  ["process", false],
] as const)("for a new cluster under %s, a slower source may win: %s", async (kind, prefersSoundRoles) => {
  const world = new FakeWorld(sampleSpec({ kind, version: undefined }));
  const newest = vi.spyOn(world.operator.release, "newest");
  await attempt(world);
  expect(newest.mock.calls[0]).toEqual([expect.any(String), { prefersSoundRoles }]);
});
