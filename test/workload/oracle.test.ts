/** Negative controls: the oracle must detect each kind of error. */
import { describe, expect, it } from "vitest";
import type { History } from "../../src/jobs/drill/history.ts";
import { judge } from "../../src/jobs/drill/oracle/judge.ts";
import type { FindingKind, Verdict } from "../../src/jobs/drill/verdict.ts";
import { soundHistory, spoil, step } from "./sample-history.ts";

const kinds = (verdict: Verdict): FindingKind[] => verdict.findings.map(({ kind }) => kind).sort();

/** @returns the verdict on a correct history after `change`, and the kinds of its findings */
function after(change: (history: ReturnType<typeof soundHistory>) => void): { verdict: Verdict; kinds: FindingKind[] } {
  const history = soundHistory();
  change(history);
  const verdict = judge(history);
  return { verdict, kinds: kinds(verdict) };
}

const own = "p/w1/0";
const valueOf = (sequence: number, writer = "w1"): string => `${String(sequence).padStart(10, "0")}.${writer}`;

describe("a correct history", () => {
  it("is accepted, and its operations are counted", () => {
    const { verdict } = after(() => undefined);
    expect(verdict).toMatchObject({ outcome: "held", findings: [], writes: 60, reads: 60, failed: 0, lost: 0 });
    expect(verdict.watchEvents).toBe(60 + 20);
  });

  it("has no lost write when a write that failed was applied nevertheless", () => {
    const { verdict } = after((history) => {
      spoil(
        history.writes,
        ({ value }) => value === valueOf(30, "w2"),
        (write) => ({ ...write, revision: undefined, seen: undefined, failure: "no answer", retries: [] }),
      );
    });
    expect(verdict).toMatchObject({ failed: 1, lost: 0 });
    expect(kinds(verdict)).toEqual(["failed-request"]);
  });

  it("gets the same verdict when it was saved as JSON", () => {
    const history = soundHistory() as History;
    expect(judge(JSON.parse(JSON.stringify(history)) as History)).toEqual(judge(history));
  });
});

describe("the oracle reports", () => {
  it("an acknowledged last write that is missing at the end", () => {
    const { verdict, kinds: found } = after((history) =>
      spoil(
        history.final ?? [],
        ({ key }) => key === own,
        (entry) => ({ ...entry, value: valueOf(29), revision: entry.revision - 2, version: entry.version - 1 }),
      ),
    );
    expect(verdict).toMatchObject({ outcome: "violated", lost: 1 });
    expect(found).toContain("lost-write");
  });

  it("acknowledged writes that are missing although the last one is there", () => {
    const { verdict } = after((history) =>
      spoil(
        history.final ?? [],
        ({ key }) => key === own,
        (entry) => ({ ...entry, version: entry.version - 2 }),
      ),
    );
    expect(verdict).toMatchObject({ outcome: "violated", lost: 2 });
    expect(kinds(verdict)).toEqual(["lost-write"]);
  });

  it("a missing key, with all writes to it", () => {
    const { verdict } = after((history) =>
      spoil(
        history.final ?? [],
        ({ key }) => key === own,
        () => undefined,
      ),
    );
    expect(verdict.lost).toBe(31);
  });

  it("keys that cannot be read at the end", () => {
    const { kinds: found } = after((history) => (history.final = undefined));
    expect(found).toEqual(["unreadable"]);
  });

  it("a read of a value that was overwritten before the read began", () => {
    const { verdict } = after((history) =>
      spoil(
        history.reads,
        ({ key, value }) => key === own && value === valueOf(21),
        (read) => ({ ...read, value: valueOf(20), revision: (read.revision ?? 0) - 2 }),
      ),
    );
    expect(kinds(verdict)).toEqual(["stale-read"]);
    expect(verdict.outcome).toBe("violated");
  });

  it("a read that returns an older value than an earlier read, even if the newer one was never acknowledged", () => {
    const { kinds: found } = after((history) => {
      const failed = { revision: undefined, seen: undefined, failure: "no answer" };
      spoil(
        history.writes,
        ({ value }) => value === valueOf(30),
        (write) => ({ ...write, ...failed, returned: 9_999 }),
      );
      const last = history.reads.find(({ key, value }) => key === own && value === valueOf(29));
      const seen = { client: "r1", key: own, value: valueOf(30), revision: 69 };
      const [early, late] = [history.endedAt - 10, history.endedAt - 5];
      if (last === undefined) throw new Error("no client read the value");
      history.reads.push({ ...seen, invoked: early, returned: early + 1, seen: 70 });
      history.reads.push({ ...last, invoked: late, returned: late + 1, seen: 70 });
    });
    expect(found).toEqual(["failed-request", "stale-read"]);
  });

  it("a read of a value that is newer than the answer's revision", () => {
    const { kinds: found } = after((history) =>
      spoil(
        history.reads,
        ({ key, value }) => key === own && value === valueOf(21),
        (read) => ({ ...read, value: valueOf(22), revision: (read.revision ?? 0) + 2 }),
      ),
    );
    expect(found).toEqual(["disorder"]);
  });

  it("a value that no client wrote", () => {
    const { kinds: found } = after((history) =>
      spoil(
        history.reads,
        ({ key }) => key === own,
        (read) => ({ ...read, value: "0000000007.w9" }),
      ),
    );
    expect(found).toContain("foreign-value");
  });

  it("a write that was applied twice", () => {
    const { kinds: found } = after((history) => {
      spoil(
        history.final ?? [],
        ({ key }) => key === own,
        (entry) => ({ ...entry, value: valueOf(30), revision: 90, version: entry.version + 1 }),
      );
    });
    expect(found).toContain("written-twice");
  });

  it("a store whose revision decreases", () => {
    const { kinds: found } = after((history) =>
      spoil(
        history.reads,
        ({ invoked }) => invoked > 500,
        (read) => ({ ...read, seen: 12 }),
      ),
    );
    expect(found).toEqual(["revision-decreased"]);
  });

  it("a watch that misses a write", () => {
    const { kinds: found } = after((history) =>
      spoil(
        history.watches,
        ({ prefix }) => prefix === "p/w1/",
        (watch) => ({ ...watch, events: watch.events.filter((_, index) => index !== 12) }),
      ),
    );
    expect(found).toEqual(["watch-lost"]);
  });

  it("a watch that gets a write twice", () => {
    const { kinds: found } = after((history) =>
      spoil(
        history.watches,
        ({ prefix }) => prefix === "p/w1/",
        (watch) => ({
          ...watch,
          events: watch.events.flatMap((event, index) => (index === 12 ? [event, event] : [event])),
        }),
      ),
    );
    expect(found).toEqual(["watch-twice"]);
  });

  it("a watch that gets two writes in the wrong order", () => {
    const { kinds: found } = after((history) =>
      spoil(
        history.watches,
        ({ prefix }) => prefix === "p/w1/",
        (watch) => ({ ...watch, events: watch.events.toSpliced(3, 2, ...watch.events.slice(3, 5).toReversed()) }),
      ),
    );
    expect(found).toEqual(["watch-disorder"]);
  });

  it("a watch that gets the deletion of a key that no client deleted", () => {
    const { kinds: found } = after((history) =>
      spoil(
        history.watches,
        ({ prefix }) => prefix === "p/w1/",
        (watch) => ({ ...watch, events: [...watch.events, { key: own, revision: 99 }] }),
      ),
    );
    expect(found).toEqual(["foreign-value"]);
  });

  it("a lease that expired", () => {
    expect(after((history) => history.leases.push({ keepAlives: 1, failure: "not found" })).kinds).toEqual([
      "lease-lost",
    ]);
  });

  it("a request that failed", () => {
    const { verdict } = after((history) =>
      spoil(
        history.reads,
        ({ key }) => key === own,
        ({ client, key, invoked, returned }) => ({ client, key, invoked, returned, failure: "no answer" }),
      ),
    );
    expect(verdict).toMatchObject({ outcome: "violated", failed: 1 });
  });
});

describe("the verdict is void for", () => {
  it("a writer with too few writes", () => {
    const { verdict, kinds: found } = after((history) => history.writers.push("w3"));
    expect([verdict.outcome, found]).toEqual(["inconclusive", ["little-load"]]);
  });

  it("a change during which there were too few writes", () => {
    const { verdict } = after((history) => history.intervals.push({ name: "change", from: 100, to: 100 + step }));
    expect(verdict.outcome).toBe("inconclusive");
  });

  it("clients that stopped early", () => {
    expect(after((history) => (history.full = true)).verdict.outcome).toBe("inconclusive");
  });

  it("a history without operations", () => {
    const { verdict } = after((history) => {
      Object.assign(history, { writers: [], readers: [], writes: [], reads: [], watches: [], final: history.initial });
    });
    expect(verdict.outcome).toBe("inconclusive");
  });
});
