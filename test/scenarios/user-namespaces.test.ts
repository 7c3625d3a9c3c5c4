/** A unit with PrivateUsers= does not start on a host that allows no user namespaces. */
import { expect, it } from "vitest";
import { parseSpec } from "../../src/cluster-file/load.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";

const spec = parseSpec("name: c\nmembers: { a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3 }\n", { file: "/srv/cluster.yaml" });

const privateUsersIn = ({ machines }: FakeWorld): (boolean | undefined)[] =>
  machines.map(({ files }) => files.text("/etc/systemd/system/etcd.service")?.includes("PrivateUsers=yes"));

it("the line is left out only on such a host", async () => {
  const fake = new FakeWorld(spec);
  fake.machine("b").hasUserNamespaces = false;
  expect((await attempt(fake)).report).toMatchObject({ outcome: "done", deviations: [] });
  expect(privateUsersIn(fake)).toEqual([true, false, true]);
  expect((await attempt(fake)).plan?.stages).toEqual([]);
});

it("a host that is hardened later gets a new unit, and no restart", async () => {
  const fake = new FakeWorld(spec);
  await attempt(fake);
  fake.machine("b").hasUserNamespaces = false;
  const { plan } = await attempt(fake);
  expect(plan?.stages.flatMap(({ steps }) => steps)).toMatchObject([{ kind: "install-unit", member: "b" }]);
  expect(privateUsersIn(fake)).toEqual([true, false, true]);
});
