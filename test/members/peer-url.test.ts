/** The peer URL under which a member that was found is repaired. */
import { expect, test } from "vitest";
import type { MemberList } from "../../src/cluster-file/member-list.ts";
import { othersIn } from "../../src/jobs/connect/machines/other-members.ts";
import { peerUrlOf, type OwnAddresses } from "../../src/jobs/connect/machines/peer-url.ts";

const at = (host: number) => `http://10.0.0.${host}:2380`;
const entry = { id: "a1", name: "a", peerUrls: [at(1)], clientUrls: ["http://10.0.0.1:2379"] };
const live: MemberList = { source: "answer", members: [entry] };

const on = (host: number, more: Partial<OwnAddresses> = {}): OwnAddresses => ({
  name: "a",
  id: undefined,
  written: undefined,
  settings: { "advertise-client-urls": `http://10.0.0.${host}:2379`, "listen-peer-urls": "http://0.0.0.0:2380" },
  addresses: [`10.0.0.${host}`],
  ...more,
});

test.each([
  ["the listed one, where none is written", on(1), at(1), false],
  ["the listed one, where the written one is from before a move", on(1, { written: at(7) }), at(1), false],
  ["the written one, where its data has moved with it", on(9, { id: "a1", written: at(9) }), at(9), false],
  ["the written one, as a successor", on(9, { written: at(9) }), at(9), true],
  ["that of its listeners, as a successor without one", on(9), at(9), true],
])("a member has %s", (_, own, peerUrl, isSuccessor) => {
  expect(peerUrlOf(own, [live])).toEqual({ peerUrl, isSuccessor });
});

test("a peer URL on a network of its own is kept", () => {
  const members = [{ ...entry, peerUrls: ["http://a.peers.example:2380"] }];
  expect(peerUrlOf(on(1), [{ source: "backup", members }]).peerUrl).toBe("http://a.peers.example:2380");
});

test("etcd's default is no peer URL", () => {
  const members = [{ ...entry, peerUrls: ["http://localhost:2380"] }];
  expect(peerUrlOf(on(1), [{ source: "answer", members }]).peerUrl).toBe(at(1));
});

test("the predecessor of a successor stays a member, under its name and host", () => {
  const placed = [{ name: "a", clientUrl: "http://10.0.0.9:2379", peerUrl: at(9), isSuccessor: true }] as const;
  expect(othersIn([entry], placed).map(({ name }) => name)).toEqual(["a@10.0.0.1"]);
});
