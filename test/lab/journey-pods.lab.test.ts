/**
 * A StatefulSet on a real node, with TLS, a password, a user other than root, and `fsGroup`.
 * @module-tag promise/pods
 * @module-tag control-plane
 */
import { afterAll, expect } from "vitest";
import type { UpgradeCheck } from "../../src/index.ts";
import { needClients } from "../recovery/real-clients.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { testOn } from "../harness/fixture.ts";
import { said } from "../harness/place.ts";
import { secured } from "./place.ts";
import { createPodsLab } from "./by-pods.ts";
import { journey } from "../harness/repairs.ts";

needClients();
const site = await createPodsLab();
afterAll(() => site.destroy());

const test = testOn(() => site.statefulSet("bank", { ...secured, nonRoot: true, localVolumes: true }));

test("`upgrade --check` starts 3.6 on a copy of each pod's data, and leaves no helper", async ({ cluster, place }) => {
  const env = { PATH: `${etcdFolder("3.6.16")}:${place.env["PATH"]}` };
  const ended = await place.quorate(["upgrade", "--check", "--json", ...place.words], { env });
  expect(ended.code, said(ended)).toBe(3);
  const { obstacles, members, unseen } = JSON.parse(ended.stdout) as UpgradeCheck;
  expect([obstacles.map(({ id }) => id), unseen], said(ended)).toEqual([["gate-3.6"], []]);
  expect(members.map(({ trial }) => trial)).toEqual(["started", "started", "started"]);
  await cluster.expectWhole(ended);
});

journey(test);
