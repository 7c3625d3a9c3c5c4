import { join } from "node:path";
import { expect, test } from "vitest";
import { publishSet, readLive } from "../../src/adapters/pki/sets.ts";
import { testFolder } from "./test-folder.ts";

test("publishes an earlier set again", async () => {
  const folder = join(testFolder(), "client");
  const [one, other] = [{ "ca.pem": "one" }, { "ca.pem": "other" }];
  await publishSet(folder, one);
  await publishSet(folder, other);
  await publishSet(folder, one);
  expect(await readLive(folder, ["ca.pem"])).toEqual(one);
});
