/** A container whose volume was emptied, and whose clients have written more than its backup has. In this order. */
import { afterAll, expect, test } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { said, Scene } from "./anywhere.ts";
import { createDockerLab } from "./by-docker.ts";

needClients();
const site = await createDockerLab();
afterAll(() => site.destroy());

const scene = new Scene(
  () => site.run("kv"),
  ({ name }) => name,
);
const key = ["--signing-key", "/root/signing.pem"];

/** A new container has no log of the earlier start. */
async function beginEmpty(prefix: string, writes: number): Promise<void> {
  await scene.place.emptyVolume("etcd-0");
  await scene.place.reapply();
  for (let index = 0; index < writes; index += 1) await scene.place.etcdctl("etcd-0", ["put", prefix + index, "new"]);
}

test("writes after a backup are no finding", async () => {
  await site.host.must("umask 077; openssl genpkey -algorithm ed25519 -out /root/signing.pem");
  await scene.must("backup", "--no-verify", ...key);
  await scene.write("second");
  await scene.must("doctor", ...key);
});

test("other data is a finding at a higher revision too, and the advised backup ends it", async () => {
  await beginEmpty("other", 12);
  const ended = await scene.run("doctor", "--json", ...key);
  expect(ended.code, said(ended)).toBe(3);
  expect(ended.stdout).toContain("the data does not continue the backup");
  const [, advised = ""] = /`quorate (backup --accept-break[^`]*)`/.exec(ended.stdout) ?? [];
  const accepted = await scene.place.quorate(advised.split(" "));
  expect(accepted.code, said(accepted)).toBe(0);
  await scene.must("doctor", ...key);
});

test("a restore ends it too", async () => {
  await beginEmpty("third", 15);
  expect((await scene.run("doctor", ...key)).code).toBe(3);
  await scene.must("restore", "--yes", "--name", "kv", ...key);
  expect((await scene.place.etcdctl("etcd-0", ["get", "other3"])).stdout).toContain("new");
  await scene.must("doctor", ...key);
});

const vault = ["--vault", "/root/elsewhere"];

test("the last backup counts although it went to another location, and the advised restore takes it", async () => {
  await scene.place.etcdctl("etcd-0", ["put", "only-elsewhere", "kept"]);
  await scene.must("backup", ...vault, ...key);
  await scene.must("doctor", ...vault, ...key);
  await beginEmpty("fourth", 3);
  expect((await scene.run("doctor", ...vault, ...key)).code).toBe(3);
  const ended = await scene.run("doctor", "--json");
  const [, advised = ""] = /`quorate (restore[^`]*)`/.exec(ended.stdout) ?? [];
  expect(advised, said(ended)).toContain([...vault, ...key].join(" "));
  const restored = await scene.place.quorate([...advised.split(" "), "--yes", "--name", "kv"]);
  expect(restored.code, said(restored)).toBe(0);
  expect((await scene.place.etcdctl("etcd-0", ["get", "only-elsewhere"])).stdout).toContain("kept");
  await scene.must("doctor");
});
