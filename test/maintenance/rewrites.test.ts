/**
 * No compaction is at a rewrite, a revision that deletes a key and writes it again; and a repair reads the keys back.
 * @module-tag slow
 */
import { describe, expect, it, vi } from "vitest";
import { EtcdError, type Member } from "../../src/adapters/etcd/cluster.ts";
import { isRewrite } from "../../src/adapters/etcd/keys/rewrites.ts";
import { Event, Event_EventType, KeyValue } from "../../src/adapters/etcd/proto/kv.ts";
import { surveyDatabase } from "../../src/jobs/run/survey/survey-database.ts";
import { attempt, type Attempt, type AttemptOptions } from "../fake/attempt.ts";
import type { FakeReplica } from "../fake/fake-replica.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const change = (type: Event_EventType, key: string): Event =>
  Event.create({ type, kv: KeyValue.create({ key: Buffer.from(key) }) });
const put = (key: string): Event => change(Event_EventType.PUT, key);
const deletion = (key: string): Event => change(Event_EventType.DELETE, key);

it("a revision is a rewrite only if it writes a key after it has deleted that key", () => {
  expect(isRewrite([deletion("a"), deletion("b"), put("c"), put("b")])).toBe(true);
  expect(isRewrite([deletion("a"), put("b")])).toBe(false);
  expect(isRewrite([put("a"), deletion("a")])).toBe(false);
});

interface Scene {
  readonly world: FakeWorld;
  readonly replica: FakeReplica;
}

/** Three members at revision 100. */
async function cluster(history: Partial<FakeReplica>): Promise<Scene> {
  const world = new FakeWorld(sampleSpec());
  await attempt(world);
  const replica = world.etcd.of(world.machine("a").supervisor.process!);
  return { world, replica: Object.assign(replica, { revision: 100, ...history }) };
}

/** @param answers replace those of every member */
function compactAll(
  { world }: Scene,
  options: AttemptOptions = {},
  answers: Partial<Member> = {},
  acceptsUnread: boolean = false,
): Promise<Attempt> {
  return attempt(world, {
    goal: "compacted",
    closer(surveyed, session) {
      const ask = session.cluster.member.bind(session.cluster);
      vi.spyOn(session.cluster, "member").mockImplementation((url) => ({ ...ask(url), ...answers }));
      return surveyDatabase(surveyed, session, { keep: 0n, acceptsUnread });
    },
    ...options,
  });
}

const problemsOf = ({ plan }: Attempt): string[] =>
  plan!.problems.filter(({ code }) => code === "E_COMPACT").map(({ severity, message }) => `${severity}: ${message}`);
const upTo100 = (count: number): number[] => Array.from({ length: count }, (_, index) => 100 - index);
const fail = (failure: EtcdError) => (): Promise<never> => Promise.reject(failure);

describe("a compaction", () => {
  it("is at the wanted revision on every member, whatever the revisions before it are", async () => {
    const scene = await cluster({ rewrites: [98, 99] });
    const ended = await compactAll(scene);
    expect([ended.report?.outcome, problemsOf(ended)]).toEqual(["done", []]);
    expect(scene.replica).toMatchObject({ compacted: 100, hasLostValues: false });
  });

  it("is at the newest revision before the rewrites, and says so", async () => {
    const scene = await cluster({ rewrites: [97, 99, 100] });
    const ended = await compactAll(scene);
    expect(ended.report?.outcome).toBe("done");
    expect(problemsOf(ended)).toEqual([
      expect.stringMatching(/^warn: the 2 revisions up to 100 are rewrites, so history is kept from revision 98 on; /),
    ]);
    expect(scene.replica).toMatchObject({ compacted: 98, hasLostValues: false });
  });

  it("has nothing to do when only rewrites follow the last one", async () => {
    const ended = await compactAll(await cluster({ rewrites: [100], compacted: 99 }));
    expect(ended.plan?.stages).toEqual([]);
    expect(problemsOf(ended)).toEqual([expect.stringMatching(/^warn: revision 100 is a rewrite/)]);
  });

  it("is refused after 20 rewrites in a row, and not after 19", async () => {
    const [refused, done] = [await cluster({ rewrites: upTo100(20) }), await cluster({ rewrites: upTo100(19) })];
    expect(problemsOf(await compactAll(refused))).toEqual([expect.stringMatching(/^refuse: the 20 revisions/)]);
    await compactAll(done);
    expect([refused.replica.compacted, done.replica.compacted]).toEqual([0, 81]);
  });

  it("is refused when the changes of its revision cannot be read", async () => {
    const scene = await cluster({});
    const denied = new EtcdError("status", "etcdserver: permission denied", 7);
    expect(problemsOf(await compactAll(scene, {}, { rewritesKeysAt: fail(denied) }))).toEqual([
      expect.stringMatching(/^refuse: revision 100 could not be read \(etcdserver: permission denied\)/),
    ]);
    expect(scene.replica.compacted).toBe(0);
  });

  it("with --force takes a revision that cannot be read, and warns", async () => {
    const scene = await cluster({});
    const denied = fail(new EtcdError("status", "etcdserver: permission denied", 7));
    const ended = await compactAll(scene, {}, { rewritesKeysAt: denied }, true);
    expect(problemsOf(ended)).toEqual([expect.stringMatching(/^warn: revision 100 could not be read/)]);
    expect([ended.report?.outcome, scene.replica.compacted]).toEqual(["done", 100]);
  });

  it("with --force still avoids a rewrite that it sees", async () => {
    const scene = await cluster({ rewrites: [100] });
    await compactAll(scene, {}, {}, true);
    expect(scene.replica).toMatchObject({ compacted: 99, hasLostValues: false });
  });

  it("is refused through a client that cannot tell", async () => {
    const answers = { rewritesKeysAt: undefined } as unknown as Partial<Member>;
    expect(problemsOf(await compactAll(await cluster({}), {}, answers))).toEqual([expect.stringMatching(/^refuse: /)]);
  });

  it("needs only the calls of a released client", async () => {
    async function* watch(_key: string, { startRevision }: { startRevision: bigint }) {
      const events = startRevision === 100n ? [deletion("a"), put("a")] : [put("a")];
      yield { events: events.map(({ type, kv }) => ({ type, kv: { ...kv, modRevision: startRevision } })) };
    }
    const scene = await cluster({ rewrites: [100] });
    const released = { rewritesKeysAt: undefined, readKeys: undefined, keys: async () => ({ watch }) };
    const ended = await compactAll(scene, {}, released as unknown as Partial<Member>);
    expect(ended.report?.outcome).toBe("done");
    expect(scene.replica).toMatchObject({ compacted: 99, hasLostValues: false });
  });

  it("fails when its revision has become a rewrite since the plan", async () => {
    const scene = await cluster({});
    const ended = await compactAll(scene, { meanwhile: () => void (scene.replica.rewrites = [100]) });
    expect(ended.report).toMatchObject({ outcome: "failed", failure: { code: "E_COMPACT" } });
    expect(scene.replica.compacted).toBe(0);
  });
});

describe("recover-space", () => {
  async function alarmed(rewrites: readonly number[]): Promise<Scene> {
    const scene = await cluster({ rewrites });
    scene.replica.alarms = [{ memberId: [...scene.replica.members.keys()][0]!, kind: "NOSPACE" }];
    return scene;
  }

  it("compacts before a rewrite, and disarms the alarm", async () => {
    const scene = await alarmed([100]);
    expect((await compactAll(scene, { goal: "writable" })).report?.outcome).toBe("done");
    expect(scene.replica).toMatchObject({ compacted: 99, alarms: [], hasLostValues: false });
  });

  it("is refused for rewrites only when it would compact", async () => {
    const full = await compactAll(await alarmed(upTo100(20)), { goal: "writable" });
    const roomy = await compactAll(await cluster({ rewrites: upTo100(20) }), { goal: "writable" });
    expect([problemsOf(full), problemsOf(roomy)]).toEqual([[expect.stringMatching(/^refuse: /)], []]);
  });
});

describe("a repair", () => {
  it("is not done when a member fails to give its keys, even if it would a moment later", async () => {
    const readKeys = vi.fn<() => Promise<boolean>>().mockResolvedValue(true);
    readKeys.mockRejectedValueOnce(new EtcdError("unreachable", "connection lost"));
    const { report } = await compactAll(await cluster({}), {}, { readKeys });
    expect(report).toMatchObject({ outcome: "degraded", deviations: [{ member: "a", unreadable: true }] });
  });

  it("is done when its login may not read the keys", async () => {
    const readKeys = fail(new EtcdError("status", "etcdserver: permission denied", 7));
    expect((await compactAll(await cluster({}), {}, { readKeys })).report?.outcome).toBe("done");
  });
});
