import * as net from "node:net";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { isIPv4, isIPv6 } from "../../src/cluster-file/address.ts";

const address = fc.oneof(fc.ipV4(), fc.ipV4Extended(), fc.ipV6());
const edited = fc
  .tuple(address, fc.nat(45), fc.nat(2), fc.constantFrom("", ":", "::", ".", "0", "f", "g", "%eth0", "]", "\n", "256"))
  .map(([text, at, cut, put]) => text.slice(0, at) + put + text.slice(at + cut));

test("an IP address is what Node takes for one", async () => {
  await fc.assert(
    fc.property(fc.oneof(address, edited), (text) => {
      expect([isIPv4(text), isIPv6(text)]).toEqual([net.isIPv4(text), net.isIPv6(text)]);
    }),
    { numRuns: 5_000 },
  );
});
