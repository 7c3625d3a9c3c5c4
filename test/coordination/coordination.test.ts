import { expect, test } from "vitest";
import { judgeCoordination, type Coordination, type JudgedKey } from "../../src/data/coordination/coordination.ts";
import { coordinationLines } from "../../src/render/coordination-text.ts";
import { isLeased, patroniKeys, staleNames } from "./sample-keys.ts";

const keyOf = (key: string, value = "", lease = 0n): JudgedKey => ({
  key: Buffer.from(key),
  value: Buffer.from(value),
  lease,
});

const scopeAt = (scope: string, names = Object.keys(patroniKeys)): JudgedKey[] =>
  names.map((name) => keyOf(scope + name, patroniKeys[name], isLeased(name) ? 7n : 0n));

const judged = (v3: readonly JudgedKey[], exact = false): Coordination => judgeCoordination({ v3, v2: [] }, { exact });
const leftOut = (keys: readonly JudgedKey[]): string[] => judged(keys).leftOut.map(({ key }) => key);

test.each(["/service/pg/", "/pg/", "/a/b/東京/", "/service/citus/2/", "/service/members/", "/service/optime/"])(
  "of Patroni's keys in %s, only those that decide an election are left out",
  (scope) => expect(leftOut(scopeAt(scope))).toEqual(staleNames.map((name) => scope + name)),
);

test.each(["members/p1", "initialize", "status", "config", "sync"])(
  "%s alone shows whose the leader key is",
  (name) => {
    expect(leftOut(scopeAt("/s/pg/", ["leader", name]))).toContain("/s/pg/leader");
  },
);

test("another application's keys with the same names stay, also beside and below Patroni's", () => {
  const others = ["/service/", "/service/web/", "/service/pg/tool/"].flatMap((scope) => [
    keyOf(`${scope}leader`, "a", 9n),
    keyOf(`${scope}members/a`, '{"conn_url":"redis://a","api_url":"http://a"}', 9n),
    keyOf(`${scope}sync`, '{"leader":"a"}'),
    keyOf(`${scope}initialize`, "1767225600000000000"),
    keyOf(`${scope}config`, '{"ttl":30}'),
    keyOf(`${scope}status`, "{broken"),
  ]);
  expect(leftOut([...others, ...scopeAt("/service/pg/", ["leader", "status"])])).toEqual(["/service/pg/leader"]);
});

test("a failover that Patroni has cleared stays", () => {
  expect(leftOut([...scopeAt("/s/", ["status"]), keyOf("/s/failover", "{}")])).toEqual([]);
});

test("a lock is a key that ends with its own lease, and the leased keys that stay are counted", () => {
  const keys = [keyOf("/job/1f", "", 0x1fn), keyOf("/job/20", "", 0x20n), keyOf("/other/1f", "", 5n), keyOf("/x/0")];
  expect(judged([...keys, ...scopeAt("/s/")])).toMatchObject({ locks: ["/job"], leasedKeys: 4 });
});

test("`exact` leaves nothing out, and names what it keeps", () => {
  const expected = { leftOut: [], keptByExact: staleNames.map((name) => ({ key: `/s/${name}` })), leasedKeys: 2 };
  expect(judged(scopeAt("/s/"), true)).toMatchObject(expected);
});

test("the plan names the keys and the locks, and says nothing of data without them", () => {
  const keys = [...scopeAt("/service/pg/", ["leader", "members/p1"]), keyOf("/job\u001b/1f", "", 0x1fn)];
  expect(coordinationLines(judged(keys), 80)).toMatchInlineSnapshot(`
    [
      "  left out  /service/pg/leader: Patroni would promote the leader of that time,",
      "            however stale it is",
      "  Patroni   elects among the nodes that answer. If replicas lag or the primary",
      "            is down, stop Patroni on the replicas until the primary leads again",
      "  leased    2 keys, kept until no client renews the lease",
      "  locks     /job\\x1b: the holders of that time have these again. Restart every",
      "            client that has taken or released a lock since",
    ]
  `);
  expect(coordinationLines(judged([keyOf("/a")]), 80)).toEqual([]);
});
