import { describe, expect, it } from "vitest";
import {
  acceptableHazards,
  hazardNamed,
  hazards,
  hazardsOf,
  notAcceptable,
  type Occasion,
} from "../../src/base/versions/hazards.ts";
import { compareVersions } from "../../src/base/versions/versions.ts";

const ids = (occasion: Occasion): string[] => hazardsOf(occasion).map(({ id }) => id);

describe("the table of hazards", () => {
  it("is plain data, with a text, a next step and a source for every hazard", () => {
    expect(JSON.parse(JSON.stringify(hazards))).toEqual(hazards);
    expect(new Set(hazards.map(({ id }) => id)).size).toBe(hazards.length);
    for (const hazard of hazards) {
      expect(hazard.id).toMatch(/^[a-z0-9.-]+$/);
      for (const words of [hazard.text, hazard.next, hazard.source]) expect(words.length).toBeGreaterThan(5);
    }
  });

  it("has no empty ranges", () => {
    for (const { id, version = [], running = [], target = [] } of hazards)
      for (const { from = "0.0.0", below = "9.0.0" } of [...version, ...running, ...target])
        expect([id, compareVersions(from, below)]).toEqual([id, expect.any(Number)]);
    const empty = hazards.filter(({ version = [], running = [], target = [] }) =>
      [...version, ...running, ...target].some(
        ({ from, below }) => from !== undefined && below !== undefined && compareVersions(from, below) >= 0,
      ),
    );
    expect(empty).toEqual([]);
  });

  it.each([
    [{ trigger: "upgrade", running: ["3.5.31"], target: "3.6.16" }, "gate-3.6", true],
    [{ trigger: "upgrade", running: ["3.5.33", "3.5.31"], target: "3.6.16" }, "gate-3.6", true],
    [{ trigger: "upgrade", running: ["3.5.32"], target: "3.6.16" }, "gate-3.6", false],
    [{ trigger: "upgrade", running: ["3.6.10"], target: "3.7.1" }, "gate-3.7", true],
    [{ trigger: "upgrade", running: ["3.6.11"], target: "3.7.1" }, "gate-3.7", false],
    [{ trigger: "upgrade", running: ["3.6.16"], target: "3.7.3" }, "old-log-entries-3.7", true],
    [{ trigger: "upgrade", running: ["3.6.16"], target: "3.7.4" }, "old-log-entries-3.7", false],
    [{ trigger: "run", running: ["3.5.36"] }, "defragment-unsynced", true],
    [{ trigger: "run", running: ["3.6.17"] }, "defragment-unsynced", true],
    [{ trigger: "run", running: ["3.7.4"] }, "defragment-unsynced", true],
    [{ trigger: "run", running: ["3.5.37", "3.6.18", "3.7.5"] }, "defragment-unsynced", false],
    [{ trigger: "run", running: ["3.5.34"] }, "snapshot-unsynced", true],
    [{ trigger: "run", running: ["3.6.14"] }, "snapshot-unsynced", true],
    [{ trigger: "run", running: ["3.7.1"] }, "snapshot-unsynced", true],
    [{ trigger: "run", running: ["3.5.35", "3.6.15", "3.7.2"] }, "snapshot-unsynced", false],
    [{ trigger: "upgrade", running: ["3.4.45"], target: "3.5.33" }, "auth-across-3.5", true],
    [{ trigger: "upgrade", running: ["3.5.33"], target: "3.6.4" }, "first-3.6", true],
    [{ trigger: "upgrade", running: ["3.6.4"], target: "3.6.16" }, "first-3.6", false],
    [{ trigger: "run", running: ["3.6.4", "3.6.16"] }, "first-3.6", true],
    [{ trigger: "patch", target: "3.5.2" }, "data-inconsistency-3.5", true],
    [{ trigger: "defragment", running: ["3.4.37"] }, "defragment-while-catching-up", true],
    [{ trigger: "defragment", running: ["3.4.38"] }, "defragment-while-catching-up", false],
    [{ trigger: "defragment", running: ["3.5.22"] }, "defragment-while-catching-up", true],
    [{ trigger: "defragment", running: ["3.5.23", "3.6.5"] }, "defragment-while-catching-up", false],
    [{ trigger: "run", running: ["3.5.27"] }, "stale-reads", true],
    [{ trigger: "run", running: ["3.4.19", "3.4.42", "3.5.28", "3.6.9"] }, "stale-reads", false],
    [{ trigger: "run", running: ["3.5.3"] }, "alarm-list-then-crash", true],
    [{ trigger: "run", running: ["3.5.4"] }, "alarm-list-then-crash", true],
    [{ trigger: "run", running: ["3.4.23", "3.5.2", "3.5.5"] }, "alarm-list-then-crash", false],
    [{ trigger: "run", running: ["3.4.20"] }, "roles-lost-on-join", true],
    [{ trigger: "run", running: ["3.4.21"] }, "roles-lost-on-join", true],
    [{ trigger: "run", running: ["3.5.5"] }, "roles-lost-on-join", true],
    [{ trigger: "run", running: ["3.4.19", "3.4.22", "3.5.4", "3.5.6"] }, "roles-lost-on-join", false],
    [{ trigger: "run", running: ["3.5.5"] }, "false-corrupt-alarm", true],
    [{ trigger: "run", running: ["3.5.9"] }, "false-corrupt-alarm", true],
    [{ trigger: "run", running: ["3.5.4", "3.5.10", "3.6.0"] }, "false-corrupt-alarm", false],
    [{ trigger: "run", running: ["3.5.33", "3.6.16"] }, "mixed-lines", true],
    [{ trigger: "run", running: ["3.4.45", "3.6.16"] }, "too-mixed", true],
    [{ trigger: "patch", target: "3.4.45", arch: "arm64" }, "unsupported-arch-3.4", true],
    [{ trigger: "patch", target: "3.4.45", arch: "amd64" }, "unsupported-arch-3.4", false],
  ] satisfies [Occasion, string, boolean][])("for %j, applies %s: %s", (occasion, id, expected) => {
    expect(ids(occasion).includes(id)).toBe(expected);
  });
});

describe("the hazards that an operator can accept", () => {
  it("are only the ones that the table marks as acceptable", () => {
    expect(acceptableHazards.map(({ id }) => id).sort()).toEqual([
      "auth-across-3.5",
      "defragment-crash-3.5",
      "gate-3.6",
      "gate-3.7",
    ]);
    expect(notAcceptable("gate-3.6")).toBeUndefined();
    expect(notAcceptable("one-minor-at-a-time")).toBe(
      `one-minor-at-a-time cannot be accepted: ${hazardNamed("one-minor-at-a-time").next}`,
    );
    expect(notAcceptable("gate-3.9")).toBe("there is no hazard called gate-3.9");
  });
});
