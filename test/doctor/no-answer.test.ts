/** What doctor says of an endpoint or a login that gives no answer. */
import { describe, expect, test } from "vitest";
import { failureCodes } from "../../src/adapters/etcd/cluster.ts";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { Silence, StatusEvidence } from "../../src/engine/diagnosis/evidence/api-evidence.ts";
import type { ClusterEvidence, MemberEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { withSilent } from "./sample-evidence.ts";

const hanging: Silence = { state: "silent", kind: "deadline", why: "no answer within 5000 ms" };

test.each([
  [{ hasLeader: true }, "login-slow", "has a leader, but the login is slow"],
  [{ hasLeader: false }, "login-needs-quorum", "but reaches no quorum"],
  [{ why: "etcdserver: no leader" }, "login-needs-quorum", "but reaches no quorum"],
  [{}, "login-needs-quorum", "or checks passwords slowly"],
])("a login that is not completed, with %j, is %s", (known, id, words) => {
  const api = { ...hanging, code: failureCodes.loginStalled, ...known };
  const { findings, obstacles } = diagnose({ ...withSilent(["a"]), login: {}, members: [{ name: "a", api }] });
  expect([...findings, ...obstacles]).toMatchObject([{ id, what: expect.stringContaining(words) }]);
});

describe("an endpoint that hangs", () => {
  const position = { raftTerm: 2, raftIndex: 9, revision: 5, databaseBytes: 20_480, alarms: [] };
  const api: StatusEvidence = { state: "serving", url: "", leaderId: "a", isLearner: false, ...position };
  const withListed = (...ids: readonly string[]): ClusterEvidence => ({
    ...withSilent(["c"]),
    login: {},
    listed: ids.map((id) => ({ id, name: id, isLearner: false, peerUrls: [], clientUrls: [`http://${id}`] })),
    members: [...["a", "b"].map((id) => ({ name: id, id, api })), { name: "c", api: hanging }],
  });

  test("is a note while every listed member answers elsewhere", () => {
    const diagnosis = diagnose(withListed("a", "b"));
    expect(diagnosis).toMatchObject({ state: "healthy", findings: [], notes: [{ id: "stray-endpoint" }] });
    expect(JSON.stringify(diagnosis)).not.toContain("-CONT");
  });

  test("may be a paused member while one is missing", () => {
    expect(diagnose(withListed("a", "b", "c"))).toMatchObject({ findings: [{ id: "process-paused" }], notes: [] });
  });
});

describe("members from whose address nothing comes back", () => {
  const noRoute: Silence = { state: "silent", kind: "unreachable", code: "EHOSTUNREACH", why: "connect EHOSTUNREACH" };
  const dropping: Silence = { ...hanging, listener: "dropping" };
  const position = { raftTerm: 2, raftIndex: 9, revision: 5, databaseBytes: 20_480, alarms: [] };
  const leaderless: StatusEvidence = { state: "serving", url: "", leaderId: undefined, isLearner: false, ...position };
  const off = { state: "unreachable", why: "the host does not answer" } as const;
  const listed = ["a", "b", "c"].map((id) => ({
    id,
    name: id,
    isLearner: false,
    peerUrls: [],
    clientUrls: [`http://${id}`],
  }));

  function told(...members: readonly Omit<MemberEvidence, "name">[]): string[] {
    const named = members.map((member, index) => ({ name: listed[index]!.name, id: listed[index]!.id, ...member }));
    const silence = withSilent(["a", "b", "c"]);
    const verdict = { ...silence.verdict!, state: "unknown" } as const;
    const { findings, obstacles } = diagnose({ ...silence, verdict, login: {}, listed, members: named });
    return [...findings, ...obstacles].map(({ id, members: names, symptom }) => `${id} ${names.join()}: ${symptom}`);
  }

  test.each([
    [noRoute, "no-route"],
    [dropping, "packets-dropped"],
  ])("are named with the reason: %j", (api, id) => {
    expect(told({ api }, { api }, { api })).toEqual([expect.stringContaining(`${id} a,b,c`)]);
  });

  test("are not said to drop packets when they may only hang", () => {
    expect(told({ api: hanging }, { api: hanging }, { api: hanging })).toEqual([]);
  });

  test("are not called paused when their hosts do not answer either", () => {
    expect(told({ api: leaderless }, { api: hanging }, { api: hanging }).join()).toContain("process-paused");
    const gone = { api: hanging, host: off };
    expect(told({ api: leaderless }, gone, gone).join()).not.toContain("process-paused");
  });

  const refused: Silence = { state: "silent", kind: "refused", why: "connect ECONNREFUSED" };
  const killed: Omit<MemberEvidence, "name"> = {
    api: refused,
    host: {
      state: "reached",
      process: { state: "absent" },
      supervisor: {
        kind: "container",
        state: "failed",
        restarts: 3,
        log: [{ at: undefined, text: "the container has ended with exit code 137: OOMKilled" }],
      },
    },
  };

  test.each([
    [noRoute, false],
    [dropping, false],
    [refused, true],
  ])("beside a member that has crashed, others with %j show that the cluster is down: %s", (api, isDown) => {
    const findings = told(killed, { api }, { api }).join();
    expect(findings).toContain("a does not serve");
    expect(findings.includes("the cluster is down")).toBe(isDown);
  });
});
