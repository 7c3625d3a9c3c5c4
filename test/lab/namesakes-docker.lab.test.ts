/** Two products have their Compose files in directories named `docker`, so both projects have that name. */
import { afterAll, expect, it } from "vitest";
import { createDockerLab } from "../harness/drivers/docker.ts";

const site = await createDockerLab();
afterAll(() => site.destroy());

it("each has its own backups, and one that has moved still finds them", async () => {
  const { host } = site;
  const model = await site.compose("model", { members: 1 });
  await model.remove();
  const quorate = (...args: string[]) => model.quorate([...args, "--container", "docker"]);
  const compose = (product: string, verb: string) => host.must(`cd /srv/${product}/docker && docker compose ${verb}`);
  const put = (key: string) =>
    host.must(
      `for try in $(seq 30); do docker exec docker-etcd-0-1 etcdctl put ${key} 1 && exit; sleep 1; done; exit 1`,
    );
  const backups = async () =>
    (JSON.parse((await quorate("backups", "--json")).stdout) as { backups: unknown[] }).backups;
  await host.must("for one in shop blog; do mkdir /srv/$one && cp -r /srv/model /srv/$one/docker; done");

  await compose("shop", "up --detach");
  for (const key of ["a", "b", "c"]) await put(`/shop/${key}`);
  expect(await quorate("backup")).toMatchObject({ code: 0 });
  await compose("shop", "down --volumes --timeout 0");

  await compose("blog", "up --detach");
  await put("/blog/a");
  expect(await backups()).toEqual([]);
  expect(await quorate("doctor")).toMatchObject({ code: 0 });
  await compose("blog", "down --volumes --timeout 0");

  await host.must("mv /srv/shop /srv/store");
  await compose("store", "up --detach");
  await put("/shop/d");
  expect(await backups()).toHaveLength(1);
});
