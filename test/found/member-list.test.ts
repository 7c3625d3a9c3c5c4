import { expect, test } from "vitest";
import { EtcdError } from "../../src/adapters/etcd/cluster.ts";
import { readMemberList } from "../../src/jobs/connect/machines/read-member-list.ts";

const entry = (number: number) => ({
  id: `${number}f`,
  name: `m${number}`,
  peerUrls: [`http://10.0.0.${number}:2380`],
  clientUrls: [`http://10.0.0.${number}:2379`],
});
const [one, two, three, four] = [entry(1), entry(2), entry(3), entry(4)];
const placed = [{ name: "m1", clientUrl: "http://10.0.0.1:2379", peerUrl: "http://10.0.0.1:2380" }] as const;

/** @param lists by the last digit of an address: who answers there, and then the others that it lists */
async function namesWith(lists: Record<string, (typeof one)[]>, known: object): Promise<string[]> {
  const member = (url: string) => {
    const members = lists[new URL(url).hostname.slice(-1)];
    const answer = (value: object) => async () => (members ? value : Promise.reject(new EtcdError("unreachable", url)));
    return { status: answer({ memberId: members?.[0]?.id }), memberList: answer({ members }) };
  };
  const list = await readMemberList({ member } as never, { placed, earlier: [], ...known });
  return [...new Set(list?.members.map(({ name }) => name))].sort();
}

test("the list of a member that has peers wins over an earlier one", async () => {
  expect(
    await namesWith({ 1: [one, four], 2: [two, three] }, { earlier: [{ source: "settings", members: [one, two] }] }),
  ).toEqual(["m1", "m4"]);
});

test("a member that lists only itself does not hide the cluster of its earlier peers", async () => {
  expect(
    await namesWith({ 1: [one], 2: [two, one, three] }, { earlier: [{ source: "settings", members: [one, two] }] }),
  ).toEqual(["m1", "m2", "m3"]);
});

test("another etcd at an earlier member's address is not believed", async () => {
  expect(
    await namesWith({ 1: [one], 2: [four, three] }, { earlier: [{ source: "settings", members: [one, two] }] }),
  ).toEqual(["m1"]);
});

test("when nobody answers, the list on the disk wins over an earlier one", async () => {
  const known = {
    earlier: [{ source: "settings", members: [one, two] }],
    readStored: async () => [{ source: "data", members: [one, three] }],
  };
  expect(await namesWith({}, known)).toEqual(["m1", "m3"]);
});
