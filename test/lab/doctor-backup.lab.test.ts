/** A container whose volume was emptied, and whose clients have written more than its backup has. In this order. */
import { afterAll, expect } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { testOn } from "../harness/fixture.ts";
import { said } from "../support/ended.ts";
import { createDockerLab } from "../harness/drivers/docker.ts";
import type { Place } from "../harness/drivers/containers.ts";

needClients();
const site = await createDockerLab();
afterAll(() => site.destroy());

const test = testOn(() => site.run("kv"));
const key = ["--signing-key", "/root/signing.pem"];

/** A new container has no log of the earlier start. */
async function beginEmpty(place: Place, prefix: string, writes: number): Promise<void> {
  await place.emptyVolume("etcd-0");
  await place.reapply();
  for (let index = 0; index < writes; index += 1) await place.etcdctl("etcd-0", ["put", prefix + index, "new"]);
}

test("writes after a backup are no finding", async ({ cluster }) => {
  await site.host.must("umask 077; openssl genpkey -algorithm ed25519 -out /root/signing.pem");
  await cluster.must("backup", "--no-verify", ...key);
  await cluster.write("second");
  await cluster.must("doctor", ...key);
});

test("other data is a finding at a higher revision too, and the advised backup ends it", async ({ cluster, place }) => {
  await beginEmpty(place, "other", 12);
  const ended = await cluster.run("doctor", "--json", ...key);
  expect(ended.code, said(ended)).toBe(3);
  expect(ended.stdout).toContain("the data does not continue the backup");
  const [, advised = ""] = /`quorate (backup --accept-break[^`]*)`/.exec(ended.stdout) ?? [];
  const accepted = await place.quorate(advised.split(" "));
  expect(accepted.code, said(accepted)).toBe(0);
  await cluster.must("doctor", ...key);
});

test("a restore ends it too", async ({ cluster, place }) => {
  await beginEmpty(place, "third", 15);
  expect((await cluster.run("doctor", ...key)).code).toBe(3);
  await cluster.must("restore", "--yes", "--name", "kv", ...key);
  expect((await place.etcdctl("etcd-0", ["get", "other3"])).stdout).toContain("new");
  await cluster.must("doctor", ...key);
});

const vault = ["--vault", "/root/elsewhere"];

test("the last backup counts although it went to another location, and the advised restore takes it", async ({
  cluster,
  place,
}) => {
  await place.etcdctl("etcd-0", ["put", "only-elsewhere", "kept"]);
  await cluster.must("backup", ...vault, ...key);
  await cluster.must("doctor", ...vault, ...key);
  await beginEmpty(place, "fourth", 3);
  expect((await cluster.run("doctor", ...vault, ...key)).code).toBe(3);
  const ended = await cluster.run("doctor", "--json");
  const [, advised = ""] = /`quorate (restore[^`]*)`/.exec(ended.stdout) ?? [];
  expect(advised, said(ended)).toContain([...vault, ...key].join(" "));
  const restored = await place.quorate([...advised.split(" "), "--yes", "--name", "kv"]);
  expect(restored.code, said(restored)).toBe(0);
  expect((await place.etcdctl("etcd-0", ["get", "only-elsewhere"])).stdout).toContain("kept");
  await cluster.must("doctor");
});
