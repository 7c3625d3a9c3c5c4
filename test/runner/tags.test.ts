import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { everyFile } from "./files.ts";
import { hasTag } from "./tags.ts";

test("a file that mocks a module has the tag, without which the product would still import the real one", () => {
  const mocking = everyFile().filter((file) => /\bvi\.(?:mock|doMock)\(/.test(readFileSync(file, "utf8")));
  expect(mocking).toContain("test/pki/light.test.ts");
  expect(mocking.filter((file) => !hasTag(file, "mocks"))).toEqual([]);
});
