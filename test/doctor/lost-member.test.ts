/** A cluster is not healthy when one of its members was lost during the examination. */
import { describe, expect, it, vi } from "vitest";
import { EtcdError, type Member, type MemberMetrics } from "../../src/adapters/etcd/cluster.ts";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { Diagnosis } from "../../src/engine/diagnosis/diagnosis.ts";
import type { ChangeResult } from "../../src/jobs/run/result.ts";
import { withUnreadKeys } from "../../src/jobs/doctor/fix.ts";
import { examineCluster } from "../../src/jobs/doctor/examine-cluster.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { everyLook } from "./recorded-evidence.ts";
import { healthy } from "./sample-evidence.ts";

/** @param answersOf replace those of the member of that name. The keys are read from b, the first follower. */
async function examined(answersOf: (name: string, world: FakeWorld) => Partial<Member>): Promise<Diagnosis> {
  // With TLS, doctor would dial the members for their certificates.
  const world = new FakeWorld(sampleSpec({ tls: false }));
  await attempt(world);
  const session = world.session();
  const ask = session.cluster.member.bind(session.cluster);
  const answers = new Map(world.spec.members.map(({ name, client }) => [client.url, answersOf(name, world)]));
  vi.spyOn(session.cluster, "member").mockImplementation((url) => ({ ...ask(url), ...answers.get(url) }));
  return diagnose(await examineCluster(world.spec, session, { sampleMs: 500 }));
}

const failingRead = (failure: EtcdError) => (): Partial<Member> => ({ readKeys: () => Promise.reject(failure) });

describe("doctor", () => {
  it("does not say healthy when the read of the keys loses its connection, though the member is back", async () => {
    expect(await examined(failingRead(new EtcdError("unreachable", "closed")))).toMatchObject({
      state: "not-known",
      unexplained: ["b: its connection was lost while its keys were read: closed"],
    });
  });

  it("does not say healthy when a member that it did not read has exited meanwhile", async () => {
    const diagnosis = await examined((_name, world) => ({
      async readKeys() {
        world.machine("c").supervisor.stop();
        return true;
      },
    }));
    expect(diagnosis).toMatchObject({ state: "not-known", unexplained: [expect.stringMatching(/^c: it no longer/)] });
  });

  it("does not say healthy when a member was restarted between the readings of its metrics", async () => {
    const diagnosis = await examined((name, world) => {
      const { memberId } = world.machine(name).supervisor.process!.identity;
      let readings = 0;
      const metrics = async (): Promise<MemberMetrics> => ({
        quotaBytes: undefined,
        dbSizeInUse: undefined,
        values: new Map([
          ["etcd_server_has_leader", 1],
          [`etcd_server_id{server_id="${memberId}"}`, 1],
          ["process_start_time_seconds", name === "c" ? 60 * readings++ : 0],
        ]),
      });
      return { metrics };
    });
    expect(diagnosis).toMatchObject({
      state: "not-known",
      unexplained: ["c: its process was restarted during the examination"],
    });
  });

  it("tells metrics that are late from metrics that are not there", async () => {
    const { notSeen } = await examined((name, world) => ({
      async metrics(deadline) {
        if (name === "b") await world.session().clock.sleep(deadline);
        return undefined;
      },
    }));
    expect(notSeen).toContainEqual(expect.objectContaining({ of: "b", why: "/metrics did not answer within 2.5 s" }));
    expect(notSeen).toContainEqual(expect.objectContaining({ of: "a", why: "/metrics gives none" }));
  });

  it.each([new EtcdError("status", "etcdserver: permission denied", 7), new EtcdError("deadline", "no answer")])(
    "says healthy when a live member only gives no keys: $message",
    async (error) => {
      expect(await examined(failingRead(error))).toMatchObject({ state: "healthy", unexplained: [] });
    },
  );
});

it("doctor --fix does not say healthy after a repair whose keys could not be read", () => {
  const examination = { evidence: healthy, diagnosis: diagnose(healthy) };
  const after = (deviation: object): Diagnosis =>
    withUnreadKeys(examination, { report: { deviations: [deviation] } } as unknown as ChangeResult).diagnosis;
  expect(after({ member: "b" }).state).toBe("healthy");
  expect(after({ member: "b", unreadable: true })).toMatchObject({
    state: "not-known",
    unexplained: ["b: its keys could not be read after the repair"],
  });
});

it("still names an OOM kill when the member's data is missing too, and advises no start", () => {
  const { evidence } = everyLook().find(({ name }) => /kernel.has.killed/.test(name))!;
  const lists = { addresses: [], proxies: [], certificates: [] };
  const installation = {
    state: "failed",
    isStopped: true,
    listensForPeers: false,
    isMarked: true,
    lacksLog: false,
    ...lists,
  } as const;
  const emptied = { installation, data: { path: "/var/lib/etcd", content: "empty" } } as const;
  const members = evidence.members.map((member) => (member.name === "etcd-1" ? { ...member, ...emptied } : member));
  const { findings } = diagnose({ ...evidence, login: { isOfFile: true }, members });
  expect(findings.map(({ id }) => id)).toEqual(["out-of-memory", "data-missing"]);
  expect(findings[0]?.commands).toEqual([["quorate", "recover"]]);
});
