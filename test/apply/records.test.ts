/** Records of a run: known members, the reached version, the journal, the lock, and the results of steps. */
import { describe, expect, it } from "vitest";
import type { RunEvent } from "../../src/engine/apply/events.ts";
import { Journal, parseJournal } from "../../src/engine/apply/journal.ts";
import { recordKnownMembers, recordReached } from "../../src/engine/apply/known-members.ts";
import { takeLock } from "../../src/engine/apply/lock.ts";
import { emitRest, failureOf, type Begun } from "../../src/engine/apply/step-events.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import type { Host } from "../../src/adapters/host/host.ts";
import type { Facts, MemberFacts } from "../../src/engine/observe/facts.ts";
import type { Plan } from "../../src/engine/plan/plan.ts";
import { FakeLedger } from "../fake/fake-ledger.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { stepOf } from "../properties/arbitrary/step.ts";
import { otherwise, type Otherwise } from "../plan/world-of.ts";
import { recordingWorld, type Answers } from "../support/recording-world.ts";
import { stubs } from "./stub-watcher.ts";

const spec = sampleSpec();
const [a, b] = spec.members;
if (a === undefined || b === undefined) throw new Error("the sample has three members");
const old = { ...b, name: "old", peer: { ...b.peer, url: "https://old:2380" } };
const facts = (of: Otherwise["of"] = {}): Facts => otherwise({ members: "level (leads); level; level", of }).facts;

describe("the operator's records", () => {
  const gone = { listed: "absent", unit: "absent", data: "absent", trust: "none", marker: "no" } as const;
  const formed = { clusterId: "c1", at: "", version: "3.5.16" };
  const recorded = async (
    of: Partial<MemberFacts> | undefined,
    { answers = {}, members = {}, plan = {} }: { answers?: Answers; members?: Otherwise["of"]; plan?: object } = {},
  ): Promise<readonly string[]> => {
    const { context, notes } = recordingWorld({ "ledger.formed": formed, ...answers });
    const all = facts(members);
    const now = {
      ...all,
      members: { ...all.members, ...(of && { old: { ...(all.members["b"] as MemberFacts), ...of } }) },
    };
    const whole = { before: now, after: now, stages: [], ...plan } as unknown as Plan;
    const file = { ...spec, former: [old] };
    await recordKnownMembers(context.world, file, whole);
    await recordReached(context.world, file, whole, now);
    return notes.map((note) => note.replace("ledger: record", ""));
  };
  const [withOld, without] = ["KnownMembers a, b, c, old", "KnownMembers a, b, c"];
  const reached = "Formed c1 3.5.30";

  it("contain former members until their hosts are clean", async () => {
    expect(await recorded(gone)).toEqual([without, without, reached]);
    expect(await recorded(undefined)).toEqual([without, without, reached]);
    for (const left of [
      { listed: "started" },
      { unit: "u" },
      { data: "ours" },
      { trust: "wrong" },
      { marker: "yes" },
    ] as const)
      expect(await recorded({ ...gone, ...left })).toEqual([withOld, withOld, reached]);
  });
  it("drop the old address of a member at once, and members after --remove at the end of the run", async () => {
    const moved = { ...stepOf("update-member", spec, b), from: old.peer.url };
    const stages = [{ title: "", steps: [stepOf("stop-member", spec, b), moved] }];
    expect(await recorded({}, { plan: { stages } })).toEqual([without, without, reached]);
    expect(await recorded({}, { plan: { after: { found: { forgotten: ["old"] } } } })).toEqual([
      withOld,
      without,
      reached,
    ]);
  });
  it("contain the version when every member runs it", async () => {
    const versions = async (answers: Answers, members?: Otherwise["of"]): Promise<boolean> =>
      (await recorded(gone, { answers, members })).includes(reached);
    expect(await versions({ "ledger.formed": undefined })).toBe(false);
    expect(await versions({ "ledger.formed": { ...formed, version: "3.5.30" } })).toBe(false);
    expect(await versions({}, { b: { version: "3.5.16" } })).toBe(false);
    expect(await recorded(gone, { members: { all: { version: "" } } })).toEqual([without, without]);
  });
  it("contain the plaintext URLs of a member until the member list has its TLS URL", async () => {
    const plain = {
      ...old,
      name: "b",
      peer: { ...b.peer, url: "http://10.64.3.8:2380", listen: ["http://10.64.3.8:2380"] },
      client: { ...b.client, url: "http://10.64.3.8:2379", listen: ["http://10.64.3.8:2379"] },
    };
    const known = { "ledger.knownMembers": [plain] };
    const kept = async (listedPeerUrl: string): Promise<string | undefined> =>
      (await recorded(gone, { answers: known, members: { b: { listedPeerUrl } } }))[0];
    expect(await kept("http://10.64.3.8:2380")).toBe("KnownMembers a, b, c, b");
    expect(await kept("https://10.64.3.8:2380")).toBe(without);
    const unexpected = { "ledger.knownMembers": [{ ...plain, name: "x" }] };
    expect((await recorded(gone, { answers: unexpected }))[0]).toBe("KnownMembers a, b, c, x");
  });
});

describe("a journal", () => {
  it("is read line by line, and damaged lines are skipped", () => {
    expect(parseJournal('{"type":"x"}\nnull\n7\n"type"\n{}\n[]\n{"type":"y"}\n{"ty')).toEqual([
      { type: "x" },
      { type: "y" },
    ]);
  });
  it("is sent to a host incrementally, and its name is added to the index once", () => {
    const journal = new Journal(new FakeLedger(), "r", { owner: "root", group: "root" });
    const record = (type: string): void => journal.record({ type, at: "", run: "r" } as RunEvent);
    const sent = (): unknown[] =>
      journal.outstanding(b).map((one) => [one.do, "path" in one && one.path, "text" in one && one.text]);
    expect(sent()).toEqual([]);
    record("one");
    record("step-progress");
    record("two");
    const [folder, file] = ["/var/lib/quorate/tutorial/runs", "/var/lib/quorate/tutorial/runs/r.jsonl"];
    const line = (type: string): string => `{"type":"${type}","at":"","run":"r"}\n`;
    expect(sent()).toEqual([
      ["make-directory", folder, false],
      ["append", `${folder}/index`, "r\n"],
      ["append", file, `{"format":1,"type":"one","at":"","run":"r"}\n${line("two")}`],
    ]);
    expect(sent()).toEqual([]);
    record("three");
    expect(sent()).toEqual([["append", file, line("three")]]);
  });
});

describe("a lock", () => {
  it("is taken on the first host in alphabetical order before the others", async () => {
    const asked: string[] = [];
    const host = (name: string): Host =>
      ({
        name,
        lock: async () => (asked.push(name), name === "a" ? { run: "other" } : undefined),
        unlock: async () => undefined,
      }) as unknown as Host;
    await expect(takeLock(["c", "a", "b"].map(host), { run: "r" } as never)).rejects.toMatchObject({
      code: "E_LOCKED",
    });
    expect(asked).toEqual(["a"]);
    await expect(takeLock([], { run: "r" } as never)).resolves.toBeDefined();
  });
});

describe("unfinished steps of a failed run", () => {
  const step = (kind: Parameters<typeof stepOf>[0], change: object = {}): Begun => ({
    id: kind,
    step: { ...stepOf(kind, spec, b), ...change },
    since: 0,
  });
  const ended = async (
    begun: Begun[],
    of: Otherwise["of"],
    failures: [Begun, unknown][] = [],
  ): Promise<[string[], string[]]> => {
    const events: string[] = [];
    const { world, watcher, notes } = stubs({ facts: () => facts(of) });
    const emit = (event: object): void =>
      void events.push(`${(event as { step: string }).step} ${(event as { type: string }).type}`);
    await emitRest(begun, new Map(failures), { world, watcher, emit });
    return [events, notes];
  };
  const unserved = { serving: "no", caughtUp: "no", connected: "no" } as const;

  it("count as done when the observation of their host shows the effect", async () => {
    const [start, restart, trust] = [
      step("start-member", { bootstrap: undefined }),
      step("restart-member"),
      step("trust-cas"),
    ];
    expect(await ended([start, restart], { b: unserved })).toEqual([
      ["start-member step-done", "restart-member step-failed"],
      ["b host"],
    ]);
    expect(await ended([start], { b: { ...unserved, process: "stopped", config: "" } })).toEqual([
      ["start-member step-failed"],
      ["b host"],
    ]);
    expect((await ended([trust], {}))[0]).toEqual(["trust-cas step-failed"]);
    expect((await ended([trust], { b: { trustedCas: "" } }))[0]).toEqual(["trust-cas step-done"]);
  });
  it("on users and roles are checked with an observation of users and roles", async () => {
    expect((await ended([step("put-role"), step("trust-cas")], {}))[1]).toEqual(["b host", "b auth"]);
    expect((await ended([step("trust-cas")], {}))[1]).toEqual(["b host"]);
  });
  it("have their own error, but errors of quorate's code are not reported as a failed step", async () => {
    const [one, other] = [step("stop-member"), step("trust-cas")];
    const failures: [Begun, unknown][] = [
      [one, new QuorateError("E_REFUSED", "no")],
      [other, new TypeError("a bug")],
    ];
    expect(await ended([one, other], {}, failures)).toEqual([["stop-member step-failed"], []]);
  });
  it("are reported with the log of the member", () => {
    const failure = (found?: string): object => failureOf(new QuorateError("E_REFUSED", "no", { found, next: "go" }));
    expect(failure("1\n2")).toEqual({ code: "E_REFUSED", message: "no", next: "go", log: ["1", "2"] });
    expect([Object.keys(failure("")), Object.keys(failure())]).toEqual([
      ["code", "message", "next"],
      ["code", "message", "next"],
    ]);
  });
});
