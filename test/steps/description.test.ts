import { expect, test } from "vitest";
import { descriptionOf } from "../../src/engine/steps/description.js";

test("a step that only the journals of earlier releases have keeps its title", () => {
  const step = JSON.parse('{"kind":"stage-data","member":"a","unpack":{"data":"/d.aside-staged"}}');
  expect(descriptionOf(step).title(step)).toBe("create the new data in /d.aside-staged");
});
