/** What differs on the units of Debian's package and of kubespray. `repairs-*` have their faults of the data. */
import { describe } from "vitest";
import { Units } from "../harness/drivers/units.ts";
import { faults } from "../harness/faults.ts";
import { testOn } from "../harness/fixture.ts";
import { expectEditTakesEffect, expectRepair, expectSnapshotRestored } from "../harness/repairs.ts";
import { debian, kubespray } from "./set-ups/on-hosts.ts";

describe.each([
  { title: "Debian's etcd 3.4, without TLS and etcdutl", setUp: debian, fault: "a damaged WAL" },
  { title: "kubespray's, with a user of its own", setUp: kubespray, fault: "a stopped member" },
] as const)("$title", ({ setUp, fault }) => {
  const test = testOn(() => Units.of(setUp));

  test(`\`doctor --fix\` repairs ${fault} on its host`, async ({ cluster, place }) => {
    cluster.terminal = await place.terminalOn(cluster.member(1));
    await expectRepair(cluster, faults[fault], [1]);
  });

  test("a restore brings back the keys of a snapshot, and no later ones", ({ cluster }) =>
    expectSnapshotRestored(cluster));

  test("the owner's next edit takes effect", ({ place }) => expectEditTakesEffect(place, 129));
});
