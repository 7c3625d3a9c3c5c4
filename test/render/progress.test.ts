import { describe, expect, it } from "vitest";
import type { RunEvent } from "../../src/engine/apply/events.ts";
import { afterEvent, notBegun, progressLines, type Progress } from "../../src/render/progress.ts";
import { eventLines } from "../../src/render/event-line.ts";
import { plain } from "../../src/render/style.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const layout = { style: plain, width: 80 };

const eventsOf = async (prepare: (world: FakeWorld) => void = () => undefined): Promise<readonly RunEvent[]> => {
  const world = new FakeWorld(sampleSpec());
  prepare(world);
  return (await attempt(world)).events;
};

/** The progress after the first event that matches. */
function progressAt(events: readonly RunEvent[], when: (event: RunEvent) => boolean): Progress {
  const index = events.findIndex(when);
  return events.slice(0, index + 1).reduce(afterEvent, notBegun);
}

describe("progressLines", () => {
  it("is empty before the run starts", () => {
    expect(progressLines(notBegun, 0, layout)).toEqual([]);
  });

  it("has a line for every member in the stage", async () => {
    const progress = progressAt(await eventsOf(), (event) => event.type === "step-started" && event.member === "c");
    const lines = progressLines(progress, progress.since + 1_200, layout);
    expect(lines[0]).toBe(`1/4 prepare the hosts${" ".repeat(54)}1.2 s`);
    expect(lines.slice(1).map((line) => line.slice(0, 5))).toEqual(["  a  ", "  b  ", "  c  "]);
  });

  it("marks a member as done when all its steps are done", async () => {
    const progress = progressAt(await eventsOf(), (event) => event.type === "stage-done");
    expect(progressLines(progress, progress.since, layout).slice(1)).toEqual(["  a  ✓", "  b  ✓", "  c  ✓"]);
  });

  it("shows the progress of a file transfer beside the step that makes it", () => {
    const at = new Date(0).toISOString();
    const begun: Progress = { ...notBegun, stages: [{ title: "prepare the hosts", members: ["a"] }], stage: 0 };
    const events: RunEvent[] = [
      { at, run: "r", type: "step-started", step: "1.1", member: "a", title: "install etcd" },
      { at, run: "r", type: "step-started", step: "1.2", member: "a", title: "write etcd.service" },
      {
        at,
        run: "r",
        type: "step-progress",
        step: "1.1",
        member: "a",
        done: 12 * 2 ** 20,
        total: 24 * 2 ** 20,
        what: "etcd 3.5.30",
      },
    ];
    expect(progressLines(events.reduce(afterEvent, begun), 0, layout)[1]).toBe(
      "  a  install etcd  ██████░░░░░░ 12 MiB of 24 MiB",
    );
  });

  it("names the installation of etcd, and not the last step that began with it", async () => {
    const events = await eventsOf(() => undefined);
    const begun = events.slice(
      0,
      events.findIndex(({ type }) => type === "step-progress" || type === "step-done"),
    );
    expect(begun.reduce(afterEvent, notBegun).members["a"]?.title).toMatch(/^install etcd 3\.5\.30/);
  });

  it("shows the failed step", async () => {
    const events = await eventsOf((world) => {
      world.machine("b").supervisor.sabotage = ["exec format error"];
    });
    const progress = progressAt(events, (event) => event.type === "step-failed");
    expect(progressLines(progress, progress.since, layout).find((line) => line.startsWith("  b"))).toMatch(
      /^ {2}b {2}✗ start etcd as a new member: /,
    );
  });

  it("is never wider than the terminal", async () => {
    const narrow = { style: plain, width: 30 };
    for (const progress of (await eventsOf()).map((_, index, all) =>
      all.slice(0, index + 1).reduce(afterEvent, notBegun),
    )) {
      for (const line of progressLines(progress, progress.since, narrow).slice(1))
        expect([...line].length).toBeLessThanOrEqual(30);
    }
  });
});

describe("eventLines", () => {
  it("prints the stages, their steps, and the quorum after each stage", async () => {
    const linesOf = eventLines();
    const lines = (await eventsOf()).flatMap((event) => linesOf(event) ?? []);
    expect(lines.filter((line) => /^\d /.test(line))).toEqual([
      "1 prepare the hosts",
      "2 start the first member",
      "3 start the other members together",
      "4 confirm that every member serves",
    ]);
    expect(lines.filter((line) => line.includes("start etcd as a new member: done in"))).toHaveLength(3);
    expect(lines.at(-1)).toBe("  3 of 3 voters serve and are connected, 2 needed, 1 to spare");
  });
});
