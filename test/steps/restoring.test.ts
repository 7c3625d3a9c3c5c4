/** What the steps of a restore send, and what their checks refuse. */
import { describe, expect, it, vi } from "vitest";
import { memberNamed, type Spec } from "../../src/cluster-file/spec.ts";
import type { MemberFacts } from "../../src/engine/observe/facts.ts";
import { effectOf, kindOf, type Step } from "../../src/engine/steps/kinds.ts";
import { comparePasswords } from "../../src/engine/steps/restored-passwords.ts";
import { sampleRestore } from "../fake/fake-restore.ts";
import { otherwise } from "../plan/world-of.ts";
import { stepOf } from "../properties/arbitrary/step.ts";
import { recordingWorld, refused, spec, type Answers } from "../support/recording-world.ts";
import { performed } from "./performed.ts";

const b = memberNamed(spec, "b");
const record = { ...sampleRestore(spec), bumpedTo: "50", keys: 3 };
const step = (kind: Step["kind"], change: object = {}): Step => ({ ...stepOf(kind, spec, b), ...change });
const factsWith = (of: Partial<MemberFacts>) => otherwise({ of: { b: of } }).facts;

describe("the check of restored members", () => {
  const sound = { clusterId: record.clusterId, revision: 50n, errors: [], count: 3n, compacted: 50n, hashOfB: 1 };
  it.each<[string, object, string | undefined]>([
    ["the restored data", {}, undefined],
    ["later revisions", { revision: 60n }, undefined],
    ["keys that can no longer be counted", { revision: 60n, compacted: 51n, count: 2n }, undefined],
    ["a missing key", { count: 2n }, "a: 2 keys"],
    ["a missing key, and later revisions", { revision: 60n, count: 2n }, "a: 2 keys"],
    ["another cluster", { clusterId: "f" }, "a: cluster f at revision 50"],
    ["an earlier revision", { revision: 49n }, `a: cluster ${record.clusterId} at revision 49`],
    ["an alarm", { errors: ["NOSPACE"] }, "a: NOSPACE"],
    ["different hashes", { hashOfB: 2 }, "a: hash 1"],
  ])("with %s", async (_, change, fault) => {
    const { count, compacted, hashOfB, ...status } = { ...sound, ...change };
    const range = async (_key: unknown, { countOnly }: { countOnly: boolean }) => countOnly && { count };
    const answers = {
      ...{ "member.status": status, "member.keys": { kv: { range } } },
      "member.isCompacted": (_url: string, to: bigint) => (to > status.revision ? refused() : to <= compacted),
      "member.hashKv": (url: string) => ({ hash: url === b.client.url ? hashOfB : 1, compactRevision: 0n }),
    };
    const check = step("check-restored", { record });
    const ran = kindOf(check).run(check, recordingWorld(answers).context, undefined);
    if (fault === undefined) await expect(ran).resolves.toBeUndefined();
    else await expect(ran).rejects.toMatchObject({ details: { found: expect.stringContaining(fault) } });
  });

  it.each([
    [49n, "fulfilled"],
    [48n, "rejected"],
  ])("of a restore that an earlier release bumped from no key, at revision %i: %s", async (revision, status) => {
    const { tried: _, ...earlier } = record;
    const range = async (_key: unknown, options: { revision: bigint }) =>
      options.revision === revision ? { count: 3n } : refused();
    const { context } = recordingWorld({
      "member.status": { clusterId: record.clusterId, revision, errors: [] },
      "member.keys": { kv: { range } },
      "member.hashKv": { hash: 1, compactRevision: 0n },
    });
    const check = step("check-restored", { record: earlier });
    expect(await Promise.allSettled([kindOf(check).run(check, context, undefined)])).toMatchObject([{ status }]);
  });
});

it.each<[string, string, Answers, string | undefined]>([
  ["works", "file", {}, "record"],
  ["does not work", "file", { "auth.change": refused() }, "forget"],
  ["cannot be tried, since authentication is off", "file", { "auth.isEnabled": false }, undefined],
  ["cannot be read", "file", { "passwords.problem": "missing" }, undefined],
  ["would have to be typed", "prompt", {}, undefined],
  ["is not in the file", "", {}, undefined],
])("the records after a restore, for a password that %s", async (_, kind, answers, recorded) => {
  const { context, notes } = recordingWorld({ "auth.isEnabled": true, ...answers });
  const auth = kind === "" ? undefined : { users: { app: { password: { kind } } } };
  await comparePasswords({ auth } as unknown as Spec, context.world, context.world.cluster.member(b.client.url));
  expect(/passwords: (record|forget) app/.exec(notes.join("\n"))?.[1]).toBe(recorded);
});

describe("the exchange of the data", () => {
  const exchange = step("exchange-data");

  it("needs a stopped member with the staged data, and makes it a voter", () => {
    const ready = { process: "stopped", staged: record.token, learner: true } as const;
    const refusals = [{}, { process: "up" as const }, { staged: "other" }].map(
      (change) => kindOf(exchange).guard?.(exchange, factsWith({ ...ready, ...change }))?.code,
    );
    expect(refusals).toEqual([undefined, "E_REFUSED", "E_REFUSED"]);
    expect(effectOf(exchange, factsWith(ready)).members["b"]?.learner).toBe(false);
  });

  it("keeps the drop-ins of an adopted unit in the marker, and records a restore that is still to be reported", async () => {
    const marker = JSON.stringify({
      clusterId: "f",
      adopted: { process: "", unit: "", config: "", dropIns: ["/old"] },
    });
    const [act, recordFormed] = [vi.fn<(...asked: unknown[]) => void>(), vi.fn<() => void>()];
    await performed([
      "",
      "exchange-data",
      { hostOf: () => ({ reach: "reachable", disks: {}, marker }), "host.act": act },
    ]);
    const [, actions] = act.mock.calls[0] as [string, { path?: string; bytes(): Promise<Uint8Array> }[]];
    const written = await actions.find(({ path }) => path?.endsWith("member.json"))?.bytes();
    expect(new TextDecoder().decode(written)).toContain("/old");
    await performed(["", "exchange-data", { "ledger.recordFormed": recordFormed }]);
    expect(recordFormed).toHaveBeenCalledWith("", expect.objectContaining({ unreported: true }));
  });
});

it("a note disables the unit only when it names one, and the last one clears the restore", async () => {
  const after = (change: object) => effectOf(step("note-restore", change), factsWith({ staged: "t" })).members["b"];
  expect(after({})).toMatchObject({ enabled: "yes", staged: "t", restore: { phase: "begun" } });
  expect(after({ disable: "etcd" })?.enabled).toBe("no");
  const done = after({ record: { ...record, phase: "done" } });
  expect([done?.staged, done?.restore]).toEqual([undefined, undefined]);
  expect(await performed(["", "note-restore"])).not.toContain("disable");
  expect(await performed(["", "note-restore", {}, { disable: "etcd" }])).toContain("act disable etcd, put-file");
});

it("keys are written by the world's writer", async () => {
  const [{ context }, write, keys] = [recordingWorld(), vi.fn<() => void>(), step("write-keys")];
  Object.assign(context.world, { keyWriter: { write } });
  await kindOf(keys).run(keys, context, undefined);
  expect(write).toHaveBeenCalledOnce();
});
