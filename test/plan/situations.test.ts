/** Plans for many combinations of member states. Planning is pure, so facts are enough. */
import { expect, it } from "vitest";
import { pageOf } from "./outline.ts";
import { situations } from "./situations.ts";
import { worldOf } from "./world-of.ts";

it.each(Object.entries(situations))("plans for a change of %s", async (page, byChange) => {
  const worlds = Object.entries(byChange).flatMap(([change, all]) => all.map((members) => worldOf(change, members)));
  await expect(pageOf(worlds.map((world) => [world.label(), world]))).toMatchFileSnapshot(
    `__golden__/situations-${page}.txt`,
  );
});
