/**
 * The final observation of a run waits for transient deviations, and reports unknown facts as deviations.
 * @module-tag slow
 */
import { describe, expect, it, vi } from "vitest";
import { observeFinally } from "../../src/engine/apply/final-observation.ts";
import { Watcher } from "../../src/engine/apply/watcher.ts";
import type { Deviation } from "../../src/engine/conformance/deviation.ts";
import type { Expectation } from "../../src/engine/conformance/expectation.ts";
import { EtcdError, type Member } from "../../src/adapters/etcd/cluster.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import type { Observation } from "../../src/engine/observe/observation.ts";
import { expectationOf, survey } from "../../src/jobs/run/survey/survey.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld, type FakeSession } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const unformed = { formed: undefined, saved: [] };

type Observed = { readonly world: FakeWorld; readonly session: FakeSession; readonly before: Observation };

async function finalObservation(
  expected: Partial<Expectation>,
  prepare: (observed: Observed) => Observation | void = () => undefined,
  leftDown: readonly string[] = [],
): Promise<{ deviations: string[]; took: number }> {
  const world = new FakeWorld(sampleSpec());
  await attempt(world);
  const session = world.session();
  const surveyed = await survey(world.spec, session);
  const before = prepare({ world, session, before: surveyed.observation }) ?? surveyed.observation;
  const started = world.clock.elapsed();
  const { versions } = surveyed;
  const whole = { ...expectationOf(surveyed, { goal: "running" }), ...expected };
  const watcher = new Watcher({ spec: world.spec, world: session, versions, observation: before, ...unformed });
  const found = await observeFinally({ world: session, watcher, expected: whole, versions, before, leftDown });
  const format = ({ member, found }: Deviation): string => `${member}: ${found}`;
  return { deviations: found.deviations.map(format), took: world.clock.elapsed() - started };
}

/** Replaces answers of all members, or of the one at this URL. */
function answer({ session: { cluster } }: Observed, answers: Partial<Member>, at?: string): void {
  const ask = cluster.member.bind(cluster);
  vi.spyOn(cluster, "member").mockImplementation((url) =>
    at === undefined || url === at ? { ...ask(url), ...answers } : ask(url),
  );
}

describe("the final observation", () => {
  it("ends at once without deviations", async () => {
    const { deviations, took } = await finalObservation({});
    expect([deviations, took < 1_000]).toEqual([[], true]);
  });

  it("waits up to a minute for a stopped member to serve again", async () => {
    const { deviations, took } = await finalObservation({ goal: "writable" }, ({ world }) => {
      const { supervisor } = world.machine("c");
      supervisor.stop();
      void world.clock.sleep(9_500).then(() => supervisor.start(supervisor.unit.name));
    });
    expect(deviations).toEqual([]);
    expect([took >= 10_000, took < 30_000]).toEqual([true, true]);
    const never = await finalObservation({ goal: "writable" }, ({ world }) => world.machine("c").supervisor.stop());
    expect(never.deviations).toEqual(["c: no answer"]);
    expect([never.took >= 60_000, never.took < 62_000]).toEqual([true, true]);
  });

  it.each([
    ["c", false],
    ["b", true],
  ])("reports the stopped member c; with a plan that leaves %s down, it waits first: %s", async (left, waits) => {
    const stop = ({ world }: Observed) => world.machine("c").supervisor.stop();
    const { deviations, took } = await finalObservation({ goal: "rebuilt" }, stop, [left]);
    expect([deviations, took >= 60_000]).toEqual([["c: no answer"], waits]);
  });

  it("does not wait when there is also a permanent deviation", async () => {
    const { deviations, took } = await finalObservation({ goal: "compacted", compactTo: "1000000" }, ({ world }) => {
      for (const name of ["b", "c"]) world.machine(name).supervisor.stop();
    });
    expect(deviations).toEqual(["a: none", "a: older revisions"]);
    expect(took).toBeLessThan(1_000);
  });

  it("reports an unknown revision when a member does not answer, and throws errors of quorate's code", async () => {
    const failing = (error: Error) => (observed: Observed) =>
      answer(observed, {
        async isCompacted() {
          throw error;
        },
      });
    const compacted = { goal: "compacted", compactTo: "1" } as const;
    const silent = await finalObservation(compacted, failing(new EtcdError("unreachable", "gone")));
    expect(silent.deviations).toEqual(["a", "b", "c"].map((name) => `${name}: unknown: it did not answer`));
    await expect(finalObservation(compacted, failing(new TypeError("a bug")))).rejects.toThrow("a bug");
  });

  it("reads written keys from one serving member after the other, and throws errors of quorate's code", async () => {
    const unwritten = vi.fn<() => Promise<string[]>>().mockResolvedValue(["/key"]);
    const observe = (stopped = false) =>
      finalObservation({ goal: "keys-written" }, ({ world, session }) => {
        if (stopped) for (const { supervisor } of world.machines) supervisor.stop();
        Object.assign(session, { keyWriter: { unwritten } });
      });
    expect((await observe(true)).deviations).toContainEqual(expect.stringContaining("no member listed them"));
    unwritten.mockRejectedValueOnce(new QuorateError("E_NO_QUORUM", "gone"));
    expect((await observe()).deviations).toEqual([expect.stringContaining("/key")]);
    unwritten.mockRejectedValue(new TypeError("a bug"));
    await expect(observe()).rejects.toThrow("a bug");
  });

  it("asks members that are only in the member list, at each client URL until one answers", async () => {
    const deviationsWith = async (clientUrls: readonly string[]): Promise<string[]> => {
      const { deviations } = await finalObservation({ goal: "stopped" }, (observed) => {
        for (const { supervisor } of observed.world.machines) supervisor.stop();
        const { a, b } = observed.before.etcd;
        if (a?.state !== "serving" || b?.state !== "serving") throw new Error("the members serve before");
        answer(observed, { status: async () => b.status }, "https://x:2379");
        const listed = { id: "7", name: "x", peerUrls: ["https://x:2380"], clientUrls, isLearner: false };
        const listing = { clusterId: "", ...a.listing, members: [...(a.listing?.members ?? []), listed] };
        return { ...observed.before, etcd: { ...observed.before.etcd, a: { ...a, listing } } };
      });
      return deviations;
    };
    expect(await deviationsWith(["https://nobody:2379"])).toEqual([expect.stringMatching(/^x: unknown/)]);
    expect(await deviationsWith(["https://nobody:2379", "https://x:2379"])).toEqual([
      expect.stringMatching(/^x: it serves/),
    ]);
  });
});
