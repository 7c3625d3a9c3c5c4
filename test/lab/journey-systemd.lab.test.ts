/**
 * The short way through quorate's own units: form, break, repair, back up, restore. The tests build on each other.
 * @module-tag promise/units
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { Scene } from "../disasters/scene.ts";
import { recover } from "../recovery/lab-scene.ts";
import { harm } from "../harness/harms.ts";
import { ourUnits } from "./fault-places.ts";
import { createLab } from "./lab.ts";
import { Operator } from "./operator.ts";

let scene: Scene;

beforeAll(async () => {
  const lab = await createLab({ hasDebian13: () => true });
  scene = new Scene(lab, await Operator.of(lab), {});
  await scene.must("up", "--yes");
});
afterAll(() => scene?.lab.destroy());

const put = async (key: string) => expect((await scene.operator.etcdctl(["put", key, "v"])).code).toBe(0);

async function expectKeys(keys: string[]) {
  const { stdout } = await scene.operator.etcdctl(["get", "--prefix", "--keys-only", "/"]);
  expect(stdout.split("\n").filter((line) => line !== "")).toEqual(keys);
  const health = await scene.operator.etcdctl(["endpoint", "health", "--cluster"]);
  expect((health.stdout + health.stderr).match(/is healthy/g)).toHaveLength(3);
}

test("`doctor --fix` repairs a damaged database", async () => {
  await put("/saved");
  const host = scene.lab.host("etcd-host2");
  await host.must("systemctl stop etcd");
  await harm(ourUnits, "database overwritten", [host]);
  expect((await host.exec("systemctl start etcd")).code).not.toBe(0);
  await scene.must("doctor", "--fix", "--yes");
  await expectKeys(["/saved"]);
});

test("restore brings back what the backup has, and nothing later", async () => {
  await scene.must("backup");
  await put("/later");
  await scene.must("restore", "--yes");
  await expectKeys(["/saved"]);
});

test("recover keeps every write when two members have lost their data", async () => {
  await put("/last");
  await expectKeys(["/last", "/saved"]);
  await scene.wipe(scene.lab.hosts.slice(1));
  await scene.must(...recover);
  await expectKeys(["/last", "/saved"]);
});
