import { expect, it } from "vitest";
import type { HostAction } from "../../src/adapters/host/host.ts";
import { observePeerRoutes } from "../../src/engine/observe/peer-routes.ts";
import type { World } from "../../src/world/world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const source = "10.0.0.9";
const skipping = { "experimental-peer-skip-client-san-verification": "true" };

it.each<[string, string[], string[] | undefined, boolean | undefined, Record<string, string>?]>([
  ["the address", ["10.0.0.1", source], [], true],
  ["other addresses", ["10.0.0.1"], [source], false],
  ["other addresses, which etcd does not compare", ["10.0.0.1"], [], true, skipping],
  ["no names", [], [], true],
  ["a host name of the address", ["a.test"], [source], true],
  ["a host name of another address", ["a.test"], ["10.0.0.1", "other.test"], false],
  ["a wildcard for the name of the address", ["*.test"], ["other.test"], true],
  ["a host name that the peer has no program to resolve", ["a.test"], undefined, undefined],
])("a certificate with %s", async (_, names, resolvedOnB, isNamed, settings = {}) => {
  const host = (name: string) => ({
    async act([action]: HostAction[]) {
      if (action?.do === "probe-routes" && name === "a") action.answer([{ source, connection: "open" }]);
      if (action?.do === "resolve" && name === "b") action.answer(resolvedOnB);
    },
  });
  const spec = sampleSpec();
  const context = { spec: { ...spec, etcd: { ...spec.etcd, settings } }, world: { host } as unknown as World };
  const peers = [{ name: "b", address: "10.0.0.2", port: 2380 }];
  const [route] = await observePeerRoutes(context, "a", peers, { names, connects: true });
  expect(route?.isNamed).toBe(isNamed);
});
