/**
 * Which CA signs for the members while a change of the CA waits for a client, in the fake world.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import { attempt, factsNow } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec, type SampleSpecOptions } from "../fake/sample-spec.ts";

/** @param isDue the members' certificates become due while the change waits */
async function waiting({ isDue = false, ...options }: SampleSpecOptions & { isDue?: boolean }): Promise<FakeWorld> {
  const world = new FakeWorld(sampleSpec(options));
  const { authority } = world.operator;
  await attempt(world);
  authority.changeCa();
  authority.waiting = ["app"];
  await attempt(world);
  for (const { name, paths } of isDue ? world.spec.members : []) {
    const { files } = world.machine(name);
    const path = `${paths.certificates}/${world.spec.name}/live/server.pem`;
    files.write(path, `${files.text(path)}renewal due\n`, { mode: "0644", owner: "etcd", group: "etcd" });
  }
  return world;
}

const certificatesIn = async (world: FakeWorld, spec = world.spec): Promise<string[]> =>
  Object.values((await factsNow(world, { spec })).members).map(({ trust, issuer }) => `${trust}, ${issuer}`);

describe("with the former CA's key", () => {
  it.each(["renewed", "running"] as const)("the goal %s renews with the former CA", async (goal) => {
    const world = await waiting({ isDue: true });
    expect(await certificatesIn(world)).toEqual(Array(3).fill("renewal-due, former"));
    await attempt(world, { goal });
    expect(await certificatesIn(world)).toEqual(Array(3).fill("ok, former"));
  });

  it.each(["operator", "host"] as const)("new members get the former CA's, with keys on the %s", async (keysOn) => {
    const world = await waiting({ keysOn });
    const spec = sampleSpec({ members: 5, keysOn });
    world.add(spec);
    expect((await attempt(world, { spec })).report?.failure).toBeUndefined();
    expect(await certificatesIn(world, spec)).toEqual(Array(5).fill("ok, former"));
    world.operator.authority.waiting = [];
    expect((await attempt(world, { spec })).report?.outcome).toBe("done");
    expect(await certificatesIn(world, spec)).toEqual(Array(5).fill("ok, desired"));
  });

  it("--drop-old-ca moves the members to the new CA", async () => {
    const world = await waiting({ isDue: true });
    expect((await attempt(world, { choices: { dropOldCa: true } })).report?.outcome).toBe("done");
    expect(await certificatesIn(world)).toEqual(Array(3).fill("ok, desired"));
  });
});

describe("without the former CA's key", () => {
  it.each(["renewed", "running"] as const)("the goal %s leaves due certificates, and says why", async (goal) => {
    const world = await waiting({ isDue: true });
    world.operator.authority.lacksFormerKey = true;
    const { plan } = await attempt(world, { goal });
    expect(plan?.stages).toEqual([]);
    expect(plan?.problems.filter(({ code }) => code === "E_CERT_DUE").map(({ member }) => member)).toEqual([..."abc"]);
    expect(plan?.problems.map(({ severity }) => severity)).toContain("degraded");
  });

  it("only members that serve no client yet get the new CA's, with a warning", async () => {
    const world = await waiting({});
    world.operator.authority.lacksFormerKey = true;
    const spec = sampleSpec({ members: 5 });
    world.add(spec);
    const { plan } = await attempt(world, { spec });
    const warned = plan?.problems.filter(({ code }) => code === "E_CLIENTS_REFUSED");
    expect(warned?.map(({ member }) => member)).toEqual(["d", "e"]);
    expect(await certificatesIn(world, spec)).toEqual([
      ...Array<string>(3).fill("ok, former"),
      ...Array<string>(2).fill("ok, desired"),
    ]);
  });
});
