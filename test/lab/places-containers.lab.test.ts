/** One container on each host, in four of the ways in which people run it. `places-tutorial` has the other faults. */
import { describe } from "vitest";
import { Units } from "../harness/drivers/units.ts";
import { faults } from "../harness/faults.ts";
import { testOn } from "../harness/fixture.ts";
import { expectEditTakesEffect, expectRepair, expectSnapshotRestored } from "../harness/repairs.ts";
import { dockerRun, kubesprayWrapper, podmanUnit, strippedContainer } from "./set-ups/in-containers.ts";

describe.each([
  { title: "`docker run`", setUp: dockerRun, fault: "a damaged WAL", all: "recover" },
  { title: "a unit of Podman", setUp: podmanUnit, fault: "an emptied directory", all: "recover" },
  { title: "kubespray's wrapper in a unit", setUp: kubesprayWrapper, fault: "a damaged database", all: "restore" },
  {
    title: "a container without bootstrap flags",
    setUp: strippedContainer,
    fault: "a damaged database",
    all: "restore",
  },
] as const)("$title", ({ setUp, fault, all }) => {
  const test = testOn(() => Units.of(setUp));

  test(`\`doctor --fix\` repairs ${fault} on its host`, async ({ cluster, place }) => {
    cluster.terminal = await place.terminalOn(cluster.member(2));
    await expectRepair(cluster, faults[fault], [2]);
  });

  test(`\`${all}\` replaces the data of all members over SSH`, ({ cluster }) =>
    all === "restore" ? expectSnapshotRestored(cluster) : expectRepair(cluster, faults["a lost quorum"], [1, 2], all));

  test("the owner's next edit takes effect", ({ place }) => expectEditTakesEffect(place, 129));
});
