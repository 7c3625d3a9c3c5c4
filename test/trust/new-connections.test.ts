/**
 * Plans and runs by the rule of new connections, on the fake world.
 * @module-tag slow
 */
import { expect, test, vi } from "vitest";
import { EtcdError } from "../../src/adapters/etcd/cluster.ts";
import { commonNameIn } from "../../src/base/tls/certificate.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { trustPaths } from "../../src/engine/observe/question.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

function withSettings(settings: Record<string, string>): Spec {
  const spec = sampleSpec();
  return { ...spec, etcd: { ...spec.etcd, settings } };
}

async function running(spec = sampleSpec()) {
  const world = new FakeWorld(spec);
  await attempt(world);
  return world;
}

const rsaSuite = "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256";

test.each<[Record<string, string>, string]>([
  [{ "tls-max-version": "TLS1.2", "cipher-suites": rsaSuite }, "has an ECDSA key"],
  [{ "client-cert-allowed-hostname": "app" }, "the certificate of quorate does not cover app"],
  [{ "peer-cert-allowed-hostname": "peer" }, "exclude each other"],
  [{ "cipher-suites": "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384" }, "HTTP/2 needs"],
  [{ "peer-crl-file": "/etc/none.crl" }, "/etc/none.crl is missing"],
])("%j is refused for a new, a running and a stopped cluster", async (settings, reason) => {
  const stopped = await running();
  await attempt(stopped, { goal: "stopped" });
  for (const world of [new FakeWorld(sampleSpec()), await running(), stopped]) {
    const { plan } = await attempt(world, { spec: withSettings(settings) });
    const problems = [{ code: "E_CUT_OFF", severity: "refuse", message: expect.stringContaining(reason) }];
    expect(plan).toMatchObject({ stages: [], problems });
  }
});

test("suites for other keys do no harm while TLS 1.3 is allowed", async () => {
  const { report } = await attempt(await running(), { spec: withSettings({ "cipher-suites": rsaSuite }) });
  expect(report?.outcome).toBe("done");
});

test.each([{ goal: "stopped" as const }, { spec: sampleSpec() }])(
  "from TLS 1.2 alone to TLS 1.3 alone is refused, and each advised way leads there",
  async (between) => {
    const world = await running(withSettings({ "tls-max-version": "TLS1.2" }));
    const spec = withSettings({ "tls-min-version": "TLS1.3" });
    const { plan } = await attempt(world, { spec });
    expect(plan?.problems).toMatchObject([
      { code: "E_CUT_OFF", next: expect.stringMatching(/remove cipher-suites.*; or run `quorate stop/) },
    ]);
    await attempt(world, between);
    expect((await attempt(world, { spec })).report?.outcome).toBe("done");
  },
);

/** The peer port of the first member with new certificates fails handshakes. @returns how many members have new ones */
async function failingRenewal(earlier: { notAfter?: number; serial?: string }) {
  const world = await running();
  const { spec } = world;
  const files = spec.members.map((member) => ({ member, path: trustPaths(spec, member).texts.peer }));
  const texts = () => files.map(({ member, path }) => world.machine(member.name).files.text(path));
  const before = texts();
  const { authority } = world.operator;
  const judge = authority.judge.bind(authority);
  authority.judge = (name, set) => ({
    ...judge(name, set),
    ...(before.includes(set.peer) && { state: "renewal-due" }),
  });
  const describe = authority.describe.bind(authority);
  authority.describe = (sets) => {
    const members = Object.entries(describe(sets).members).map(([name, { server, peer }]) => {
      const isEarlier = before.includes(sets[name]?.peer);
      return [name, { server, peer: peer && isEarlier ? { ...peer, ...earlier } : peer }] as const;
    });
    return { members: Object.fromEntries(members), revoked: ["0BAD"] };
  };
  const { report } = await attempt(world, {
    goal: "renewed",
    onEvent({ type }, { cluster }) {
      if (type !== "step-started") return;
      cluster.peerServes = async () => false;
      cluster.peerTlsError = () => "handshake failure";
    },
  });
  expect(report).toMatchObject({ outcome: "failed", stagesDone: 0, failure: { code: "E_TRUST_UNPROVEN" } });
  return { renewed: texts().filter((text) => !before.includes(text)).length, message: report?.failure?.message };
}

test.each([
  [{}, 0, "were put back"],
  [{ notAfter: 0 }, 1, "were not put back: they have expired"],
  [{ serial: "BAD" }, 1, "were not put back: they are revoked"],
])("after a failed handshake, earlier certificates with %j leave %i renewed", async (earlier, renewed, outcome) => {
  expect(await failingRenewal(earlier)).toEqual({ renewed, message: expect.stringContaining(outcome) });
});

test("a peer port that is slow to answer does not count against new certificates", async () => {
  const world = await running();
  world.operator.authority.changeCa();
  const { report } = await attempt(world, {
    onEvent(event, { cluster }) {
      if (event.type === "step-started" && event.title.startsWith("renew")) cluster.peerServes = async () => false;
    },
  });
  expect(report?.outcome).toBe("done");
});

test("a member that rejects handshakes after its restart is put back, without the long wait for its start", async () => {
  const world = await running();
  const { report, events } = await attempt(world, {
    spec: withSettings({ "snapshot-count": "5000" }),
    onEvent({ type }, { cluster }) {
      if (type !== "run-started") return;
      const member = cluster.member.bind(cluster);
      const status = () => Promise.reject(new EtcdError("tls", "handshake failure"));
      cluster.member = (url) => {
        const { name, paths } = world.spec.members.find(({ client }) => client.url === url)!;
        const isChanged = world.machine(name).files.text(paths.unit)?.includes("snapshot-count=5000") === true;
        return isChanged ? { ...member(url), status } : member(url);
      };
    },
  });
  expect(report?.failure?.message).toContain("accepts no new connection since its restart: handshake failure");
  expect(events.filter(({ type }) => type === "member-put-back")).toMatchObject([{ healthy: true }]);
});

test("the final check does not rest on the connections of the run", async () => {
  const world = await running();
  const { report } = await attempt(world, {
    spec: withSettings({ "snapshot-count": "5000" }),
    onEvent({ type }, { cluster }) {
      if (type !== "run-started") return;
      const member = cluster.member.bind(cluster);
      cluster.dialAnew = () => void vi.spyOn(cluster, "member").mockImplementation(() => member("https://nowhere:1"));
    },
  });
  expect(report?.outcome).toBe("degraded");
});

test.each([
  ["O=k8s\nCN=peer", "peer"],
  ["CN=Users\nCN=etcd\\, east", "etcd, east"],
  ["CN=peer + OU=ops", "peer"],
  ["O=CN=no", ""],
  [undefined, ""],
])("the common name of %j is %j", (subject, name) => {
  expect(commonNameIn({ subject, keyUsage: undefined, publicKey: {} })).toBe(name);
});
