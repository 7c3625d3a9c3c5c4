import { expect, test } from "vitest";
import { comparedPrefix } from "../../src/data/keys/key-selection.ts";
import { withExportedKeys } from "../../src/data/keys/read-export.ts";

const exportOf = (prefix: string) =>
  [
    { format: 1, type: "keys", revision: "5", prefixBase64: btoa(prefix) },
    { type: "key", key: `${prefix}key`, value: "" },
    { type: "end", keys: 1 },
  ].map((entry) => JSON.stringify(entry));

const compared = (lines: string[], prefix: string) =>
  withExportedKeys(lines, { source: "the file", partial: true }, async (keys) =>
    Buffer.from(comparedPrefix(keys, Buffer.from(prefix))).toString(),
  );

test("an import reads only those keys of the cluster that its export and its prefix both cover", async () => {
  expect(await compared(exportOf("/app/"), "")).toBe("/app/");
  expect(await compared(exportOf("/app/"), "/app/k")).toBe("/app/k");
});

test("an import of joined exports compares the keys of all of them", async () => {
  expect(await compared([...exportOf("/a/"), ...exportOf("/b/")], "")).toBe("");
});
