/**
 * Listed clients get users with the least rights, and no key that opens more than they need.
 * @module-tag slow
 */
import { describe, expect, test } from "vitest";
import type { AuthSpec } from "../../../src/cluster-file/auth-spec.ts";
import type { Spec } from "../../../src/cluster-file/spec.ts";
import { survey } from "../../../src/jobs/run/survey/survey.ts";
import { attempt } from "../../fake/attempt.ts";
import { ClientsWorld, withClients } from "../../fake/clients/clients-world.ts";
import { FakeWorld } from "../../fake/fake-world.ts";
import { only } from "../changes.ts";

const root = { roles: { root: [] }, users: { root: { roles: ["root"], password: undefined } } };
const plain = only("abc", { tls: true });
const withAuth = (more: Partial<AuthSpec> = {}): Spec => ({
  ...plain,
  auth: { enabled: true, exclusive: false, acceptsWeakRoles: true, ...root, ...more },
});
const flannel = "{ flannel: { hosts: n1 } }";

async function usersIn(world: ClientsWorld) {
  const { observation } = await survey(world.spec, world.session());
  return observation.auth?.state === "seen" ? observation.auth : undefined;
}

/** Its owner has changed the unit, so that flanneld runs with this prefix. */
async function usingPrefix(prefix: string, spec = withAuth()): Promise<ClientsWorld> {
  const world = await ClientsWorld.running(spec, flannel);
  world.on("n1").ownFlags = [`--etcd-prefix=${prefix}`];
  world.on("n1").install();
  await world.settle();
  return world;
}

describe("with authentication", () => {
  test("an API server gets the role root, and flannel its prefix", async () => {
    const world = await ClientsWorld.running(withAuth());
    expect(await usersIn(world)).toMatchObject({
      enabled: true,
      roles: { flannel: ["readwrite /kubernetes/network/*"] },
      users: { flannel: ["flannel"], "kube-apiserver-etcd-client": ["root"] },
    });
    expect((await world.change()).plan).toMatchObject({ stages: [], problems: [] });
  });

  test("flannel gets the prefix that it really uses", async () => {
    const world = await usingPrefix("/coreos.com/network/");
    expect((await world.change()).report?.outcome).toBe("done");
    expect(Object.values((await usersIn(world))!.roles)).toContainEqual(["readwrite /coreos.com/network/*"]);
    // The file has not kept the edit, as in a pipeline.
    expect((await world.change()).plan).toMatchObject({ stages: [], problems: [] });
  });

  test.each(["/registry", "/registry/secrets", "/", "/service", "/service/orders"])(
    "a node that names %s as its prefix gains nothing",
    async (prefix) => {
      const world = await usingPrefix(prefix, withAuth({ roles: { root: [], db: ["readwrite /service/orders/*"] } }));
      const before = await usersIn(world);
      expect((await world.change()).problems).toContain("warn E_CLIENT_CUT_OFF");
      expect(await usersIn(world)).toEqual(before);
    },
  );

  test("flannel shares a prefix with another role if that has flannel's network", async () => {
    const world = await usingPrefix("/pods", withAuth({ roles: { root: [], older: ["readwrite /pods/*"] } }));
    world.networks = ["/pods"];
    await world.change();
    const { users, roles } = (await usersIn(world))!;
    expect(users["flannel"]?.flatMap((role) => roles[role])).toContain("readwrite /pods/*");
  });
});

describe("without authentication", () => {
  const unaccepted = { ...plain, clients: withClients(withAuth(), flannel).clients };

  test("flannel's first key is refused", async () => {
    const world = new ClientsWorld(unaccepted);
    const { plan } = await attempt(world);
    expect(plan?.problems).toMatchObject([
      { code: "E_CLIENT_UNFIT", severity: "refuse", next: expect.stringContaining("accept-full-access: true") },
    ]);
    expect(world.issued).toBe(0);
  });

  test("a flannel that has a key is renewed, although the file accepts nothing", async () => {
    const world = await ClientsWorld.running(plain, flannel);
    world.unfitUpTo = world.issued;
    expect((await attempt(world, { spec: unaccepted })).report?.outcome).toBe("done");
    expect(world.issued).toBe(world.unfitUpTo + 1);
  });
});

describe("a supplied CA", () => {
  const onTheirCa = (spec: Spec): Spec => ({
    ...spec,
    tls: { ...spec.tls!, ca: { kind: "given", cert: "/ca.pem", key: "/ca-key.pem" } },
  });
  async function worldOf(spec: Spec): Promise<FakeWorld> {
    const world = new FakeWorld(onTheirCa(spec));
    await world.operator.authority.client();
    return world;
  }

  test("founds no cluster without a word about authentication", async () => {
    const { plan } = await attempt(await worldOf(plain));
    expect(plan).toMatchObject({ stages: [], problems: [{ code: "E_FULL_ACCESS", severity: "refuse" }] });
  });

  test.each([true, false])("founds one with enabled: %s, which then runs without the section", async (enabled) => {
    const world = await worldOf(withAuth({ enabled }));
    expect((await attempt(world)).report?.outcome).toBe("done");
    await attempt(world, { goal: "stopped" });
    expect((await attempt(world, { spec: onTheirCa(plain) })).report?.outcome).toBe("done");
  });
});

test("no cluster is founded in which a member's certificate would have a role", async () => {
  const users = { ...root.users, b: { roles: ["root"], password: undefined } };
  const { plan } = await attempt(new FakeWorld(withAuth({ users })));
  expect(plan?.problems).toMatchObject([{ code: "E_FULL_ACCESS", member: "b", severity: "refuse" }]);
});
