/** Containers in an overlay network, to which their host has no route. etcdctl judges. */
import { afterAll, describe, expect, test as testAlone } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { testOn } from "../harness/fixture.ts";
import { said } from "../support/ended.ts";
import { password } from "../harness/drivers/containers.ts";
import { createDockerLab } from "../harness/drivers/docker.ts";
import { journey } from "../harness/repairs.ts";

needClients();
const site = await createDockerLab();
afterAll(() => site.destroy());

describe("with TLS and a password, and quorate on their host", () => {
  const test = testOn(() => site.compose("etcd", { overlay: true, tls: true, password }));

  test("the host does not reach a member at its address", async () => {
    const format = "{{.NetworkSettings.Networks.overlay.IPAddress}}";
    const address = (await site.host.must(`docker inspect --format '${format}' etcd-etcd-0-1`)).trim();
    expect(address).toMatch(/^10\./);
    expect((await site.host.exec(`timeout 2 bash -c ': </dev/tcp/${address}/2379'`)).code).not.toBe(0);
  });

  journey(test);

  test("another machine backs them up through ssh", async ({ cluster, place }) => {
    const ended = await place.asOperator(["backup", ...place.operatorWords]);
    expect(ended.code, said(ended)).toBe(0);
    expect(ended.stdout).toContain(`${Object.keys(cluster.keys).length} keys`);
  });

  test("where no relay starts, the members are unknown and the route is named", async ({ cluster }) => {
    const flags = ["--helper-image", "sha256:0000000000000000000000000000000000000000000000000000000000000000"];
    for (const verb of ["status", "backup", "doctor"]) {
      const text = said(await cluster.run(verb, ...flags)).replaceAll(/\s+/g, " ");
      expect(text).toContain("no route to the container etcd-etcd-0-1");
      expect(text).not.toMatch(/no quorum|is down/);
    }
  });

  test("without BusyBox, the host's own tools pass the connections on", async ({ cluster, place }) => {
    await site.host.must("docker tag busybox:1.37 kept && docker rmi busybox:1.37");
    const ended = await cluster.run("backup").finally(() => site.host.must("docker tag kept busybox:1.37"));
    expect(ended.code, said(ended)).toBe(0);
    expect(await place.objects()).toEqual(cluster.objects);
  });
});

testAlone("a member that listens only on its own address is backed up", async () => {
  const flags = "--listen-client-urls http://10.9.0.9:2379 --advertise-client-urls http://10.9.0.9:2379";
  await site.host.must(`set -e
    docker network create --driver overlay --attachable --subnet 10.9.0.0/24 narrow
    docker run --detach --name narrow --network narrow --ip 10.9.0.9 etcd:3.5.30 etcd --data-dir /data ${flags}
    docker exec narrow etcdctl --endpoints 10.9.0.9:2379 --command-timeout 60s --dial-timeout 60s put one 1`);
  const quorate = "/opt/quorate/node /opt/quorate/dist/cli/main.js";
  const printed = await site.host.must(
    `HOME=/root PATH=/opt/quorate/3.5.30:$PATH ${quorate} backup --container narrow`,
  );
  expect(printed).toContain("1 key");
});
