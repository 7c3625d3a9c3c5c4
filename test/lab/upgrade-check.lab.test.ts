/** `upgrade --check` on other people's hosts. */
import { expect } from "vitest";
import type { UpgradeCheck } from "../../src/index.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { untilServing } from "../harness/etcdctl.ts";
import { said } from "../support/ended.ts";
import { Units } from "../harness/drivers/units.ts";
import { testOn } from "../harness/fixture.ts";
import { kubespray } from "./set-ups/on-hosts.ts";

const test = testOn(() => Units.of(kubespray));

test("over SSH, it tries each member, names the environment file, and changes none of the owner's files", async ({
  place,
}) => {
  await place.editAndRestart("enable-v2", "true");
  await untilServing(place);
  const before = await place.objects();
  const env = { PATH: `${etcdFolder("3.6.16")}:${process.env["PATH"]}` };
  const ended = await place.quorate(["upgrade", "--check", "--json", ...place.words], { env });
  expect(ended.code, said(ended)).toBe(3);

  const { obstacles, members, unseen, warnings } = JSON.parse(ended.stdout) as UpgradeCheck;
  expect([obstacles.map(({ id }) => id), unseen], said(ended)).toEqual([["gate-3.6", "v2-api"], []]);
  expect(warnings.map(({ what }) => what).join(), "real peers have tried the certificates").not.toContain("by rules");
  expect(obstacles[1]?.next).toContain("remove ETCD_ENABLE_V2 in /etc/etcd.env");
  expect(obstacles[1]?.commands).toContainEqual(["systemctl", "restart", "etcd"]);
  expect(members.map(({ read }) => read.join())).toEqual(place.members.map(() => "status,settings,database,WAL"));
  expect(await place.objects()).toEqual(before);
});
