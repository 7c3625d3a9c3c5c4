import * as fc from "fast-check";
import { expect, it } from "vitest";
import { Lag } from "../../src/data/archive/lag.ts";
import { parseMoment } from "../../src/cli/moment-options.ts";
import { keyDeviations } from "../../src/engine/conformance/upkeep.ts";
import { keyDifferences } from "../../src/data/keys/differences.ts";
import { keyText, parseKey } from "../../src/data/keys/key-text.ts";
import { withExportedKeys } from "../../src/data/keys/read-export.ts";
import { printable } from "../../src/render/printable.ts";

it("every key has a text that is safe for a terminal and reads back", async () => {
  const texts = fc.oneof(fc.string({ unit: "binary" }), fc.constant("\\x41")).map((text) => Buffer.from(text));
  await fc.assert(
    fc.property(fc.oneof(fc.uint8Array(), texts), (key) => {
      expect(printable(keyText(key))).toBe(keyText(key));
      expect(parseKey(keyText(key))).toEqual(Buffer.from(key));
    }),
  );
});

const head = '{"type":"keys","format":1,"revision":"5","prefixBase64":""}';
const line = (key: string, more = '"value":""'): string => `{"type":"key","key":"${key}",${more}}`;

it.each([
  ["the last line", [head, line("a")]],
  ["expected 2 keys, found 1", [head, line("a"), '{"type":"end","keys":2}']],
  ["the same key", [line("a"), line("a")]],
  ["the lease", [line("a", '"value":"","lease":"7"')]],
  ["not standard base64", [line("a", '"valueBase64":"?"')]],
  ["format 1", [head.replace(":1", ":2")]],
])("an invalid export is refused: %s", async (words, lines) => {
  const reading = withExportedKeys(lines, { source: "file" }, async () => undefined);
  await expect(reading).rejects.toMatchObject({ code: "E_KEYS_FILE", message: expect.stringContaining(words) });
});

it("differences come in the order of bytes, whatever the order of the file", async () => {
  const [options, found] = [{ source: "file", partial: true }, [] as string[]];
  await withExportedKeys(
    ["😀", "b", "ｚ", "c"].map((key) => line(key)),
    options,
    (from) =>
      withExportedKeys([line("😀"), line("c", '"value":"1"'), line("a"), line("😁")], options, async (to) => {
        for await (const { key, change } of keyDifferences(from, to)) found.push(`${keyText(key)} ${change}`);
      }),
  );
  expect(found).toEqual(["a added", "b removed", "c value", "ｚ removed", "😁 added"]);
});

it("keys that differ or cannot be read at the end of a run are deviations", () => {
  expect(keyDeviations({ unwritten: [] })).toEqual([]);
  expect(keyDeviations({ unwritten: ["/a"] })).toMatchObject([{ found: expect.stringContaining("/a") }]);
  expect(keyDeviations({ unwritten: "unknown" })).toMatchObject([{ unknown: true }]);
});

it("a time needs its zone and a day that exists", () => {
  expect(parseMoment("7@1970-01-01T01:01+01:00")).toEqual({ name: "7", time: 60_000 });
  for (const time of ["1970-01-01 00:01 UTC", "1970-01-01T01:01+0100", "1970-01-01 01:01:00 +01"])
    expect(parseMoment(`@${time}`).time).toBe(60_000);
  for (const time of ["2026-03-14T09:30:00", "2026-02-30T09:30Z"])
    expect(() => parseMoment(`@${time}`)).toThrow("zone");
});

it("the lag grows while a writer is behind, although it receives changes", () => {
  const lag = new Lag();
  const at = (time: number, revision: bigint, newest: bigint) =>
    lag.measure({ revision, seenAt: time }, newest, time).lagMs;
  expect([at(0, 1n, 1n), at(10, 2n, 5n), at(20, 4n, 9n), at(30, 5n, 9n), at(40, 9n, 9n)]).toEqual([0, 10, 20, 20, 0]);
});
