/**
 * The short way through quorate's own units, on Debian 13.
 * @module-tag promise/units
 */
import { OwnUnits } from "../harness/drivers/own-units.ts";
import { testOn } from "../harness/fixture.ts";
import { harm } from "../harness/harms.ts";
import { beforeFault, journey } from "../harness/repairs.ts";
import { recover } from "../disasters/recovering.ts";
import { createLab } from "./lab.ts";

const test = testOn(async () => OwnUnits.up(await createLab({ hasDebian13: () => true })));

journey(test);

test("recover keeps every write when two members have lost their data", async ({ cluster, place }) => {
  await beforeFault(cluster);
  await harm(place, "emptied", place.members.slice(1));
  await cluster.expectRepaired(await cluster.run(...recover));
});
