import { describe, expect, it } from "vitest";
import { histogramOfInterval, quantileBounds, ratePerSecond } from "../../src/engine/diagnosis/judges/metrics.ts";
import type { ClusterEvidence, MemberEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { withMaskedKeys } from "../../src/engine/diagnosis/evidence/mask-keys.ts";
import { withCollected } from "../../src/engine/diagnosis/evidence/merge.ts";
import { withoutSecrets } from "../../src/engine/diagnosis/evidence/without-secrets.ts";
import { healthy, logOf } from "./sample-evidence.ts";

const of = (...members: readonly MemberEvidence[]): ClusterEvidence => ({ ...healthy, members });
const log = logOf();

describe("merging", () => {
  const merged = (known: MemberEvidence[], added: MemberEvidence[]): [string, boolean][] =>
    withCollected(of(...known), { members: added, sources: [] }).members.map((one) => [
      one.name,
      one.log !== undefined,
    ]);
  const silent = (address: string): MemberEvidence => ({
    name: address,
    api: { state: "silent", url: `http://${address}`, why: "refused" },
  });

  it("goes by the ID before the name", () => {
    const known = [
      { name: "a", id: "1" },
      { name: "b", id: "2" },
    ];
    expect(merged(known, [{ name: "a", id: "2", log }])).toEqual([
      ["a", false],
      ["b", true],
    ]);
  });

  it("gives a silent endpoint the name in the log that advertises it", () => {
    const added = { name: "b", settings: { "advertise-client-urls": "http://h:2" }, log };
    expect(merged([silent("h:1"), silent("h:2")], [added])).toEqual([
      ["h:1", false],
      ["b", true],
    ]);
  });

  it("joins a listed member with the silent endpoint that its log advertises", () => {
    const added = { name: "c", id: "3", settings: { "advertise-client-urls": "http://h:3" }, log };
    expect(merged([{ name: "c", id: "3" }, silent("h:3")], [added])).toEqual([["c", true]]);
  });

  it("keeps two logs of one name apart", () => {
    const added = [
      { name: "a", id: "1", log },
      { name: "a", id: "2", log },
    ];
    expect(merged([], added)).toEqual([
      ["a", true],
      ["a-2", true],
    ]);
  });
});

describe("secrets", () => {
  it.each([
    "proxy http://bob:hunter2@proxy:3128 refused",
    "ExecStart=etcdctl --user root:hunter2 get x",
    "etcd --discovery-password hunter2 --name a",
    "ETCD_DISCOVERY_PASSWORD=hunter2",
    '{"password":"x hunter2"}',
    'authenticate:<name:"root" password:"hunter2" >',
    "-----BEGIN EC PRIVATE KEY-----\nhunter2",
  ])("are removed from %j", (text) => {
    const evidence = of({ name: "a", log: { ...log, tail: [text] }, settings: { "discovery-password": "hunter2" } });
    expect(JSON.stringify(withoutSecrets(evidence))).not.toContain("hunter2");
  });

  it("are not seen in the flags of advice, or in etcd's errors", () => {
    const access = { kind: "connection", flags: " --endpoints https://h:1 --user root --password-file /a/b" } as const;
    const evidence = { ...of({ name: "a", log: logOf({ text: "invalid user ID or password: try again" }) }), access };
    expect(withoutSecrets(evidence)).toEqual(evidence);
  });
});

it("masked keys keep their common prefixes, in sizes and in logs", () => {
  const total = { keys: 1, bytes: 1, writes: 1 };
  const usage = { total, isWhole: true, prefixes: [{ ...total, name: "/pay/" }], largest: [], mostRewritten: [] };
  const masked = withMaskedKeys({ ...of({ name: "a", log: logOf({ fields: { key: "/pay/ann" } }) }), usage });
  expect([masked.usage?.prefixes[0]?.name, masked.members[0]?.log?.events[0]?.fields["key"]]).toEqual([
    "/k1/",
    "/k1/k2",
  ]);
});

it("rates and quantiles count only what happened between the readings", () => {
  const buckets = (fast: number, all: number): Record<string, number> => ({
    's_bucket{le="0.008"}': fast,
    's_bucket{le="0.512"}': all,
    's_bucket{le="+Inf"}': all,
  });
  const first = { at: 0, values: { ...buckets(1000, 1000), 'n{m="a"}': 5 } };
  const second = { at: 2000, values: { ...buckets(1000, 1004), 'n{m="a"}': 9, 'n{m="b"}': 2 } };
  expect(quantileBounds(histogramOfInterval({ first, second }, "s"), 0.5)).toEqual({ above: 0.008, atMost: 0.512 });
  expect([ratePerSecond({ first, second }, "n"), ratePerSecond({ first }, "n")]).toEqual([3, undefined]);
});
