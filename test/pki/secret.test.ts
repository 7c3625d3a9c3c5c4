import { inspect } from "node:util";
import { expect, test } from "vitest";
import { revealed, Secret } from "../../src/adapters/pki/secret.ts";

test("a secret is visible only through reveal()", () => {
  const secret = new Secret("correct horse");
  expect(secret.reveal()).toBe("correct horse");
  for (const text of [
    String(secret),
    `${secret}`,
    JSON.stringify({ secret }),
    inspect({ secret }, { showHidden: true, depth: 9 }),
  ]) {
    expect(text).toContain("[redacted]");
    expect(text).not.toContain("horse");
  }
  expect({ ...secret }).toEqual({});
});

test("an empty passphrase counts as none", () => {
  expect(revealed(new Secret(""))).toBeUndefined();
  expect(revealed("")).toBeUndefined();
  expect(revealed(undefined)).toBeUndefined();
  expect(revealed(new Secret("p"))).toBe("p");
});
