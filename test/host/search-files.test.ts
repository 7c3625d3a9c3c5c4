/** The host's own grep searches bytes. `lab/other-coreutils` repeats this with that of BusyBox. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { signsOfV2Writes } from "../../src/adapters/etcd/wal/requests.ts";
import { hasNoMatch } from "../../src/adapters/host/read-parts.ts";
import { signsOfPatroni } from "../../src/data/coordination/patroni.ts";
import { localTrial, type LocalTrial } from "./local-trial.ts";

let trial: LocalTrial;
beforeEach(async () => {
  trial = await localTrial();
});
afterEach(() => trial.remove());

async function isFound(bytes: string, patterns: readonly string[]) {
  await writeFile(join(trial.folder, "segment"), `\0\0\xff\n${bytes}\0\0\0`, "latin1");
  return !(await hasNoMatch(trial.open(), trial.folder, ["segment"], patterns));
}

test.each([
  ["a path of 10 bytes, whose length is a line's end", "\x12\x03PUT\x1a\n/2/enabled"],
  ["a length of two bytes that ends like a line", "\x12\x04POST\x1a\x97\n/1/kkk"],
  ["a length of three bytes", "\x12\x06DELETE\x1a\xa3\x9c\x01/1/kkk"],
])("a write of the v2 API is found with %s", async (_, bytes) => {
  expect(await isFound(bytes, signsOfV2Writes)).toBe(true);
});

test.each([
  ["the cluster's version", "\x12\x03PUT\x1a\n/0/version"],
  ["a member's attributes", "\x12\x03PUT\x1a&/0/members/1c70f9bbb41018f/attributes"],
  ["what encrypted values have by chance", "\x9c\n/1/\xe4\n/2/\x07"],
])("%s is no write of the v2 API", async (_, bytes) => {
  expect(await isFound(bytes, signsOfV2Writes)).toBe(false);
});

test("a key of Patroni is found by the end of its name, and a longer name is not", async () => {
  expect(await isFound("/service/db/initialize\x10\x02", signsOfPatroni)).toBe(true);
  expect(await isFound("/service/db/initialized\x10\x02", signsOfPatroni)).toBe(false);
});
