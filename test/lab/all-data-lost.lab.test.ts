/** Every member loses its data. doctor advises a restore, which finds the backup without being told where it is. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { expectWhole } from "../truth/catalogue/checks.ts";
import { putKeys } from "../harness/etcdctl.ts";
import { harm, harms } from "../harness/harms.ts";
import { said, Scene } from "./anywhere.ts";
import { createDockerLab, type DockerLab } from "./by-docker.ts";
import { slowlyUntil } from "./place.ts";
import { SetUpCluster } from "./set-ups/cluster.ts";
import { tutorial } from "./set-ups/on-hosts.ts";
import { Shell } from "./set-ups/shell.ts";

needClients();

const firstAdvice = (stdout: string) => JSON.parse(stdout).diagnosis.findings[0]?.commands[0]?.slice(0, 2);

// `repairs-quorum` has the state existing.
describe("in units with the initial cluster state new, over ssh", () => {
  let cluster: SetUpCluster;
  let keys = {};
  beforeAll(async () => {
    cluster = await SetUpCluster.of(tutorial);
  }, 300_000);
  afterAll(() => cluster.destroy());

  // The second backup has another cluster ID than the first, and than the cluster that the empty members form.
  test.each(["destroyed", "data removed"] as const)("%s", async (how) => {
    const shell = Shell.ofOperator(cluster);
    const first = cluster.memberAt(0);
    keys = { ...keys, ...(await putKeys(cluster, first, `kept-${how.length}`, 5)) };
    expect((await shell.quorate("backup")).code).toBe(0);
    if (how === "data removed") {
      await cluster.stop(cluster.members);
      for (const member of cluster.members) harms[how](cluster.dataOf(member));
      await cluster.start(cluster.members);
      for (const member of cluster.members)
        await slowlyUntil("a leader", async () => (await cluster.etcdctl(member, ["get", "/"])).code === 0);
    } else await harm(cluster, how, cluster.members);
    const examined = await shell.quorate("doctor", "--json");
    expect(firstAdvice(examined.stdout), examined.stdout).toEqual(["quorate", "restore"]);
    const restored = await shell.quorate("restore", "--yes");
    expect(restored.code, said(restored)).toBe(0);
    await expectWhole(cluster, keys);
  });

  test("the last backup went to another location, which the advised restore names", async () => {
    const shell = Shell.ofOperator(cluster);
    keys = { ...keys, ...(await putKeys(cluster, cluster.memberAt(0), "elsewhere", 5)) };
    expect((await shell.quorate("backup", "--vault", "elsewhere")).code).toBe(0);
    await harm(cluster, "destroyed", cluster.members);
    const named = await shell.quorate("doctor", "--json", "--vault", "elsewhere");
    expect(firstAdvice(named.stdout), said(named)).toEqual(["quorate", "restore"]);
    const examined = await shell.quorate("doctor", "--json");
    const [, vault = ""] = /`quorate restore [^`]*--vault (\S+\/elsewhere)/.exec(examined.stdout) ?? [];
    expect(vault, examined.stdout).not.toBe("");
    const restored = await shell.quorate("restore", "--yes", "--vault", vault);
    expect(restored.code, said(restored)).toBe(0);
    await expectWhole(cluster, keys);
  });
});

describe("in a Compose project", () => {
  let site: DockerLab;
  beforeAll(async () => {
    site = await createDockerLab();
  }, 300_000);
  afterAll(() => site.destroy());
  const scene = new Scene(
    () => site.compose("shop"),
    ({ name }) => name,
  );

  test("the volumes are removed with the containers, and clients write to the new cluster", async () => {
    await scene.write("second");
    await scene.must("backup");
    await scene.place.remove();
    await scene.place.reapply();
    await scene.place.putKeys(1, "later");
    const examined = await scene.run("doctor", "--json");
    expect(examined.code).toBe(3);
    expect(firstAdvice(examined.stdout), examined.stdout).toEqual(["quorate", "restore"]);
    await scene.expectWhole(await scene.must("restore", "--yes"));
    await scene.must("doctor");
  });
});
