/** Every member loses its data. doctor advises a restore, which finds the backup without being told where it is. */
import { afterAll, beforeAll, describe, expect } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { harm, harms } from "../harness/harms.ts";
import { testOn } from "../harness/fixture.ts";
import { said } from "../support/ended.ts";
import { createDockerLab, type DockerLab } from "../harness/drivers/docker.ts";
import { slowlyUntil } from "../harness/drivers/containers.ts";
import { Units } from "../harness/drivers/units.ts";
import { tutorial } from "./set-ups/on-hosts.ts";

needClients();

const firstAdvice = (stdout: string) => JSON.parse(stdout).diagnosis.findings[0]?.commands[0]?.slice(0, 2);

// `repairs-quorum` has the state existing.
describe("in units with the initial cluster state new, over ssh", () => {
  const test = testOn(() => Units.of(tutorial));

  // The second backup has another cluster ID than the first, and than the cluster that the empty members form.
  test.for(["destroyed", "data removed"] as const)("%s", async (how, { cluster, place }) => {
    await cluster.must("backup");
    if (how === "data removed") {
      await place.stop(place.members);
      for (const member of place.members) harms[how](place.dataOf(member));
      await place.start(place.members);
      for (const member of place.members)
        await slowlyUntil("a leader", async () => (await place.etcdctl(member, ["get", "/"])).code === 0);
    } else await harm(place, how, place.members);
    const examined = await cluster.run("doctor", "--json");
    expect(firstAdvice(examined.stdout), examined.stdout).toEqual(["quorate", "restore"]);
    await cluster.expectRepaired(await cluster.run("restore", "--yes"));
  });

  test("the last backup went to another location, which the advised restore names", async ({ cluster, place }) => {
    await cluster.must("backup", "--vault", "elsewhere");
    await harm(place, "destroyed", place.members);
    const named = await cluster.run("doctor", "--json", "--vault", "elsewhere");
    expect(firstAdvice(named.stdout), said(named)).toEqual(["quorate", "restore"]);
    const examined = await cluster.run("doctor", "--json");
    const [, vault = ""] = /`quorate restore [^`]*--vault (\S+\/elsewhere)/.exec(examined.stdout) ?? [];
    expect(vault, examined.stdout).not.toBe("");
    await cluster.expectRepaired(await cluster.run("restore", "--yes", "--vault", vault));
  });
});

describe("in a Compose project", () => {
  let site: DockerLab;
  beforeAll(async () => {
    site = await createDockerLab();
  }, 300_000);
  afterAll(() => site.destroy());
  const test = testOn(() => site.compose("shop"));

  test("the volumes are removed with the containers, and clients write to the new cluster", async ({
    cluster,
    place,
  }) => {
    await cluster.write("second");
    await cluster.must("backup");
    await place.remove();
    await place.reapply();
    await place.putKeys(1, "later");
    const examined = await cluster.run("doctor", "--json");
    expect(examined.code).toBe(3);
    expect(firstAdvice(examined.stdout), examined.stdout).toEqual(["quorate", "restore"]);
    await cluster.expectWhole(await cluster.must("restore", "--yes"));
    await cluster.must("doctor");
  });
});
