import { expect, test } from "vitest";
import type { ListedMember } from "../../src/adapters/etcd/cluster.ts";
import { matchGone } from "../../src/engine/plan/gone-members.ts";

const entry = (id: string, name: string, host: string): ListedMember => ({
  id,
  name,
  peerUrls: [`http://${host}:2380`],
  clientUrls: name === "" ? [] : [`http://${host}:2379`],
  isLearner: false,
});
const dead = entry("c3", "db", "10.0.0.3");
const successor = entry("d4", "db", "10.0.0.4");
const found = [{ name: "db", peerUrl: "http://10.0.0.4:2380" }];

test.each(["db", "c3", "0x00C3", "db@10.0.0.3", "db@10.0.0.3:2380"])("%s means the dead member", (word) => {
  expect(matchGone(word, [successor, dead], found)).toEqual({ kind: "listed", word, entry: dead });
});

test("a name never means the successor", () => {
  expect(matchGone("db", [successor], found).kind).toBe("found");
  expect(matchGone("db@10.0.0.3", [successor], found).kind).toBe("unlisted");
});

test("two members of one name are not told apart without a host", () => {
  expect(matchGone("db", [dead, successor], []).kind).toBe("ambiguous");
});

test("an empty word does not mean a member without a name", () => {
  expect(matchGone("", [entry("e5", "", "10.0.0.5")], []).kind).toBe("unlisted");
});
