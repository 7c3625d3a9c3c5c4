import { expect, test } from "vitest";
import { ageMs, isFollowedBy, isOngoing, lastEvent } from "../../../src/engine/diagnosis/judges/log-events.ts";
import type { ClusterEvidence, MemberEvidence } from "../../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import type { LogEvent, LogEvidence } from "../../../src/engine/diagnosis/evidence/log-evidence.ts";
import { timelineOf } from "../../../src/engine/diagnosis/evidence/timeline.ts";
import { plain } from "../../../src/render/style.ts";
import { timelineLines } from "../../../src/render/timeline-text.ts";
import { read, sample } from "./reading.ts";

const begin = Date.parse("2026-12-26T23:59:00Z");

function event(second: number, kind: string, more: Partial<LogEvent> = {}): LogEvent {
  const at = begin + second * 1000;
  return { kind, count: 1, first: at, last: at, run: 1, fields: {}, text: "", ...more };
}

function member(name: string, events: readonly LogEvent[], more: Partial<LogEvidence> = {}): MemberEvidence {
  const to = events.at(-1)?.last;
  return {
    name,
    id: `${name}f`,
    log: { to, isLive: false, lacksZone: false, lines: 9, skipped: 0, events, tail: [], ...more },
  };
}

const evidenceOf = (members: readonly MemberEvidence[], at = begin): ClusterEvidence => ({
  at,
  access: { kind: "files", flags: "" },
  sources: [],
  members,
});

const linesOf = (members: readonly MemberEvidence[], since?: number): string[] =>
  timelineLines(timelineOf(evidenceOf(members), since), { style: plain, width: 80 });

test("the timeline merges members, counts repeats, and names the leader", () => {
  const elected = event(62, "election", { fields: { leader: "bf", term: "3" } });
  const compactions = [100, 400, 700].map((second) => event(second, "compaction", { longestMs: second }));
  const a = member("a", [event(0, "ready"), event(10, "stop"), event(61, "start"), elected, ...compactions]);
  const b = member("b", [event(11, "leader-lost"), elected], { lacksZone: true });
  expect(linesOf([a, b, member("c", [])], begin + 5000)).toEqual([
    "2026-12-26 (UTC)",
    "  23:59:10  a     told to stop",
    "  23:59:11  b     has no leader",
    "2026-12-27 (UTC)",
    "  00:00:01  a     started",
    "  00:00:02  a, b  has a leader: b, term 3",
    "  00:00:40  a     compacted (3 times until 00:10:40, up to 700 ms)",
    "The times of b have no zone, and are shown as they were logged.",
    "The lines of c have no times, and are left out.",
  ]);
});

test("a long timeline joins its commonest kind, and keeps the rare entries apart", () => {
  const compactions = (offset: number): LogEvent[] =>
    Array.from({ length: 100 }, (_, index) => event(300 * index + offset, "compaction"));
  const a = member("a", [...compactions(0), event(1000, "start"), event(1100, "start")]);
  const { entries, omitted } = timelineOf(evidenceOf([a, member("b", [...compactions(50), event(1020, "stop")])]));
  expect(entries.map(({ members, kind, count }) => `${members.join()} ${kind} ${count}`)).toEqual([
    "a compaction 100",
    "b compaction 100",
    "a start 1",
    "b stop 1",
    "a start 1",
  ]);
  expect(omitted).toBe(0);
});

test("the timeline of a real log fits 80 columns", async () => {
  const lines = linesOf((await read(sample("3.6.16"))).members);
  expect(lines.filter((line) => line.endsWith("m1  started"))).toHaveLength(2);
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
});

test("an event goes on until its log does, or until the next start", () => {
  const lost = event(0, "leader-lost");
  const later = begin + 3_600_000;
  const goesOn = (one: MemberEvidence): boolean => isOngoing(evidenceOf([one], later), one, lost);
  expect(goesOn(member("a", [lost]))).toBe(true);
  expect(goesOn(member("a", [lost], { isLive: true }))).toBe(false);
  expect(goesOn(member("a", [lost, event(60, "compaction")]))).toBe(false);
  expect(goesOn(member("a", [lost, event(1, "start", { run: 2 })]))).toBe(false);
});

test("a live log without a zone has the least age that any zone allows", () => {
  const lost = event(0, "leader-lost");
  const one = member("a", [lost], { isLive: true, lacksZone: true });
  const ages = [-9 * 3600 + 40, 5.5 * 3600 + 40, -3].map((s) => ageMs(evidenceOf([one], begin + s * 1000), one, lost));
  expect(ages).toEqual([40_000, 40_000, 0]);
});

test("an event is followed only by later ones", () => {
  const one = member("a", [event(0, "ready"), event(1, "stop"), event(2, "start")]);
  const stop = lastEvent(one, "stop");
  expect(stop && [isFollowedBy(one, stop, "start"), isFollowedBy(one, stop, "ready")]).toEqual([true, false]);
});
