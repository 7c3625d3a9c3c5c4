import { expect, it } from "vitest";
import { advise } from "../../src/engine/diagnosis/advice/advise.ts";
import type { RestoreNeeds } from "../../src/engine/diagnosis/advice/input.ts";
import { withMember } from "./healthy-cluster.ts";

const mebibyte = 2 ** 20;
const unnamedSource = { address: "10.0.0.9", next: "name it" };

// The database has 20 MiB, and etcd needs 192 more to serve on it.
it.each<[string, Partial<RestoreNeeds>, string[]]>([
  ["just enough room", { freeBytes: 212 * mebibyte }, []],
  ["too little room", { freeBytes: 211 * mebibyte }, ["restore-no-room"]],
  ["too little room for three local members", { freeBytes: 635 * mebibyte, localMembers: 3 }, ["restore-no-room"]],
  ["an unknown disk", {}, []],
  ["a source address that will not be named", { unnamedSource }, ["restore-source-address"]],
])("a host with %s", (_, needs, ids) => {
  const restore = { freeBytes: undefined, localMembers: undefined, unnamedSource: undefined, ...needs };
  expect(advise(withMember("b", { restore })).map(({ id }) => id)).toEqual(ids);
});
