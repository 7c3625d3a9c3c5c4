/** Every fault on plain units, which the tutorial's script has set up. */
import { Units } from "../harness/drivers/units.ts";
import { faults } from "../harness/faults.ts";
import { testOn } from "../harness/fixture.ts";
import { expectEditTakesEffect, expectRepair, expectSnapshotRestored } from "../harness/repairs.ts";
import { tutorial } from "./set-ups/on-hosts.ts";

const test = testOn(() => Units.of(tutorial), { isReplacedAfterFailure: true });

test.for([
  { fault: "a stopped member", hit: 1 },
  { fault: "a damaged WAL", hit: 1 },
  { fault: "an emptied directory", hit: 2 },
  { fault: "a damaged database", hit: 1 },
] as const)("`doctor --fix` repairs $fault on its host", async ({ fault, hit }, { cluster, place }) => {
  cluster.terminal = await place.terminalOn(cluster.member(hit));
  await expectRepair(cluster, faults[fault], [hit]);
});

test("`recover` repairs a lost quorum over SSH", ({ cluster }) =>
  expectRepair(cluster, faults["a lost quorum"], [1, 2], "recover"));

// A member that joined after this would replay its writes, and raise the alarm again.
test("`doctor --fix` ends NOSPACE on a member's host", async ({ cluster, place }) => {
  cluster.terminal = await place.terminalOn(cluster.member(1));
  await expectRepair(cluster, faults.NOSPACE, [1]);
});

test("a restore brings back the keys of a snapshot, and no later ones", ({ cluster }) =>
  expectSnapshotRestored(cluster));

test("the owner's next edit takes effect", ({ place }) => expectEditTakesEffect(place, 129));
