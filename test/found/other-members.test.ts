/** Which members a cluster has besides those that were found. */
import { describe, expect, test } from "vitest";
import { EtcdError, type Cluster, type ListedMember } from "../../src/adapters/etcd/cluster.ts";
import type { MemberEntry } from "../../src/cluster-file/member-list.ts";
import { othersIn } from "../../src/jobs/connect/machines/other-members.ts";
import { readMemberList, type ListSources } from "../../src/jobs/connect/machines/read-member-list.ts";

const listed = (name: string, host = `${name}.example`): ListedMember => ({
  id: `${name}1`,
  name,
  peerUrls: [`https://${host}:2380`],
  clientUrls: [`https://${host}:2379`],
  isLearner: false,
});
const inFlags = (name: string): MemberEntry => ({ name, peerUrls: [`https://${name}.example:2380`] });
const placed = [{ name: "a", clientUrl: "https://a.example:2379", peerUrl: "https://a.example:2380" }] as const;

/** @param answers by the host that is asked: the member that answers, and its list */
function clusterOf(answers: Readonly<Record<string, readonly [string, readonly ListedMember[]]>>): Cluster {
  const member = (url: string) => {
    const [self, members] = answers[new URL(url).hostname] ?? [];
    const answer = async <T>(value: T): Promise<T> => {
      if (self === undefined) throw Object.create(EtcdError.prototype) as EtcdError;
      return value;
    };
    return { status: () => answer({ memberId: `${self}1` }), memberList: () => answer({ clusterId: "c", members }) };
  };
  return { member } as unknown as Cluster;
}

async function othersWith(answers: Parameters<typeof clusterOf>[0], known: Partial<ListSources>): Promise<string[]> {
  const list = await readMemberList(clusterOf(answers), { placed, earlier: [], ...known });
  return othersIn(list?.members ?? [], placed).map(({ name }) => name);
}

describe("the member list", () => {
  const earlier = [{ source: "settings", members: ["a", "b", "c"].map(inFlags) }] as const;
  const today = ["a", "b", "d"].map((name) => listed(name));

  test("is that of the member itself while it answers, not that of its first start", async () => {
    expect(await othersWith({ "a.example": ["a", today] }, { earlier })).toEqual(["b", "d"]);
  });

  test("is that of another member while it is down", async () => {
    expect(await othersWith({ "b.example": ["b", today] }, { earlier })).toEqual(["b", "d"]);
  });

  test("is asked of the earlier members when it has bootstrapped an empty cluster", async () => {
    const answers = { "a.example": ["a", [listed("a")]], "b.example": ["b", today] } as const;
    expect(await othersWith(answers, { earlier })).toEqual(["b", "d"]);
  });

  test("has no others when it serves alone and the earlier members are gone", async () => {
    expect(await othersWith({ "a.example": ["a", [listed("a")]] }, { earlier })).toEqual([]);
  });

  test("is not taken from another etcd that has a former member's address now", async () => {
    const stranger = [listed("x", "x.example"), listed("y")];
    expect(await othersWith({ "b.example": ["x", stranger] }, { earlier })).toEqual(["b", "c"]);
  });

  test("is the one in its data when nobody answers, and else the newest earlier one", async () => {
    expect(await othersWith({}, { earlier, readStored: async () => [{ source: "data", members: today }] })).toEqual([
      "b",
      "d",
    ]);
    expect(
      await othersWith(
        {},
        {
          earlier: [{ source: "record", members: [] }, { source: "record", members: today }, ...earlier],
          readStored: async () => [],
        },
      ),
    ).toEqual(["b", "d"]);
  });
});

describe("another member", () => {
  test("is asked at the scheme and port of the one that was found, where no list has its client URL", () => {
    expect(othersIn([inFlags("b")], placed)).toEqual([
      { name: "b", clientUrl: "https://b.example:2379", peerUrl: "https://b.example:2380" },
    ]);
  });

  test("is asked at its own host, not at a balancer that it advertises first", () => {
    const entry = { ...listed("b"), clientUrls: ["https://all.example:2379", "https://b.example:4001"] };
    expect(othersIn([entry], placed)[0]?.clientUrl).toBe("https://b.example:4001");
  });

  test("is not the unstarted entry of the one that was found, and has its ID for a name that is no word", () => {
    const entries = [
      { ...listed("a"), name: "" },
      { ...listed("b"), name: "../b" },
    ];
    expect(othersIn(entries, placed).map(({ name }) => name)).toEqual(["b1"]);
  });
});
