import * as fc from "fast-check";
import { expect, test } from "vitest";
import { parseAddress, urlOf } from "../../src/cluster-file/address.ts";
import { pathText, quoted } from "../../src/cluster-file/problem.ts";
import { formatDays, formatSize, goDuration, parseDuration, parseSize } from "../../src/cluster-file/quantities.ts";
import { nearest } from "../../src/cluster-file/text/nearest.ts";

test.each([
  ["100ms", 100],
  ["1.5s", 1500],
  ["5m", 300_000],
  ["1h30m", 5_400_000],
  ["90d", 7_776_000_000],
  ["52w", 31_449_600_000],
  ["10y", 315_360_000_000],
  ["100 ms", 100],
  ["1.1s", 1100],
  ["30min", 1_800_000],
  ["6 h", 21_600_000],
  ["1H", 3_600_000],
  ["1h 30m", 5_400_000],
  ["2 weeks", 1_209_600_000],
])("%s is %i ms", (text, milliseconds) => {
  expect(parseDuration(text)).toBe(milliseconds);
});

test.each(["", "100", "1h 30", "h", "-1s", "1M", "1mo", "1,5h", "١s"])("%j is not a duration", (text) => {
  expect(parseDuration(text)).toBeUndefined();
});

test("writes a duration that Go reads as the same time", async () => {
  const units = { h: 3_600_000, m: 60_000, s: 1000, ms: 1 } as const;
  await fc.assert(
    fc.property(fc.nat(10_000_000), (milliseconds) => {
      const [, amount, unit] = /^(\d+)(h|m|s|ms)$/.exec(goDuration(milliseconds)) ?? [];
      expect(Number(amount) * units[unit as keyof typeof units]).toBe(milliseconds);
    }),
  );
});

test("reads formatted days as the same number", async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 36_500 }), (days) => parseDuration(formatDays(days)) === days * 86_400_000),
  );
  expect([365, 730, 90].map(formatDays)).toEqual(["365d", "2y", "90d"]);
});

test.each([
  ["0", 0],
  ["8589934592", 8_589_934_592],
  ["8GiB", 8_589_934_592],
  ["8GB", 8_000_000_000],
  ["1.5MiB", 1_572_864],
  ["512kB", 512_000],
  ["1B", 1],
  ["8Gi", 8_589_934_592],
  ["8 GiB", 8_589_934_592],
  ["8gb", 8_000_000_000],
  ["4.1GB", 4_100_000_000],
  ["4.1GiB", 4_402_341_478],
])("%s is %i bytes", (text, bytes) => {
  expect(parseSize(text)).toBe(bytes);
});

test.each(["", "8G", "8g", "8i", "8,000", "-1", "0.3B", "99999999TiB", "1e9"])("%j is not a size", (text) => {
  expect(parseSize(text)).toBeUndefined();
});

test("reads a formatted size as the same number", async () => {
  await fc.assert(fc.property(fc.maxSafeNat(), (bytes) => parseSize(formatSize(bytes)) === bytes));
  expect([8 * 2 ** 30, 1_000_000, 2 ** 20].map(formatSize)).toEqual(["8GiB", "1000000", "1MiB"]);
});

test.each([
  ["10.64.3.7", "ipv4", "10.64.3.7"],
  ["fd00::7", "ipv6", "fd00::7"],
  ["[FD00:0:0::7]", "ipv6", "fd00::7"],
  ["ETCD-Host0.Example", "name", "etcd-host0.example"],
  ["1and1.example", "name", "1and1.example"],
  ["xn--r8jz45g.jp", "name", "xn--r8jz45g.jp"],
])("%s is an address of kind %s: %s", (text, kind, canonical) => {
  expect(parseAddress(text)).toEqual({ kind, text: canonical });
});

test("reads a canonical address as itself", async () => {
  await fc.assert(
    fc.property(fc.oneof(fc.ipV4(), fc.ipV6(), fc.domain()), (text) => {
      const once = parseAddress(text);
      if (once.kind !== "wrong") expect(parseAddress(once.text)).toEqual(once);
    }),
  );
});

test("puts brackets only around IPv6 addresses in URLs", () => {
  expect([urlOf("https", "10.0.0.1", 2379), urlOf("https", "fd00::7", 2379), urlOf("http", "h.example", 1)]).toEqual([
    "https://10.0.0.1:2379",
    "https://[fd00::7]:2379",
    "http://h.example:1",
  ]);
});

test.each([
  ["quota-backend-byte", "quota-backend-bytes"],
  ["Members", "members"],
  ["allow_even", "allow-even"],
  ["nmae", "name"],
  ["heartbeat", undefined],
  ["", undefined],
])("the nearest to %j is %j", (word, expected) => {
  expect(nearest(word, ["name", "members", "allow-even", "quota-backend-bytes", "heartbeat-interval"])).toBe(expected);
});

test("formats the path of a field with dots and brackets", () => {
  expect(
    [[], ["members", 1, "client", "port"], ["etcd", "settings", "max-wals"], ["members", "a b"], ["x", ""]].map(
      pathText,
    ),
  ).toEqual(["", "members[1].client.port", "etcd.settings.max-wals", 'members["a b"]', 'x[""]']);
});

test("shows a value on one short line", () => {
  expect([quoted("a\nb"), quoted(["a"]), quoted({}), quoted("x".repeat(200)).length]).toEqual([
    '"a\\nb"',
    "a list",
    "a mapping",
    78,
  ]);
});
