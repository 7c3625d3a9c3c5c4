import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { expect, test } from "vitest";
import { storedMember } from "../../src/data/backup/stored-member.js";

test.each([0, 1, 65_534, 65_535, 65_536, 131_070, 1 << 20])("gzip reads two stored members of %i bytes", (bytes) => {
  const contents = [randomBytes(bytes), randomBytes(bytes)];
  const input = Buffer.concat(contents.flatMap(storedMember));
  const read = execFileSync("gzip", ["-d"], { input, maxBuffer: 4 << 20 });
  expect(read.equals(Buffer.concat(contents))).toBe(true);
});
