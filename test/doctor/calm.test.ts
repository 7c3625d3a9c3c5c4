/**
 * A short sample ends doctor's sampling only where the full one would have found nothing more.
 * @module-tag slow
 */
import { expect, test } from "vitest";
import { isCalm } from "../../src/engine/diagnosis/calm.ts";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { ClusterEvidence, MemberEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { everyLook } from "./recorded-evidence.ts";

const shortMs = 400;

/** Its first four pairs of requests, and this share of what its counters have gained at their rates. */
function shortened(member: MemberEvidence, share: number): MemberEvidence {
  const { api, metrics: { first, second } = {} } = member;
  if (api?.state !== "serving" || first === undefined || second === undefined) return member;
  const part = (share * shortMs) / (second.at - first.at);
  const values = Object.entries(second.values).map(([series, value]): [string, number] => {
    const before = first.values[series] ?? 0;
    const gained = (value - before) * part;
    return [series, before + (Number.isInteger(value) ? Math.ceil(gained) : gained)];
  });
  const timings = api.timings && {
    localMs: api.timings.localMs.slice(0, 4),
    linearizableMs: api.timings.linearizableMs.slice(0, 4),
  };
  const metrics = { first, second: { at: first.at + shortMs, values: Object.fromEntries(values) } };
  return { ...member, api: { ...api, timings }, metrics };
}

const shortSampleOf = (evidence: ClusterEvidence, share: number): ClusterEvidence => ({
  ...evidence,
  members: evidence.members.map((member) => shortened(member, share)),
});

const withoutLogs = (evidence: ClusterEvidence): ClusterEvidence => ({
  ...evidence,
  members: evidence.members.map((member) => ({ ...member, log: undefined })),
});

function causesIn(evidence: ClusterEvidence): string[] {
  const { findings, notes, unexplained } = diagnose(evidence);
  return [...[...findings, ...notes].map(({ id }) => id), ...unexplained];
}

const sampled = everyLook().filter(({ evidence }) => evidence.members.some(({ metrics }) => metrics?.second));
const looks = sampled.flatMap(({ name, evidence }) => [
  { name, evidence },
  { name: `${name} without logs`, evidence: withoutLogs(evidence) },
]);

test.each([
  ["its share of the events", 1],
  ["none of the events", 0],
])("no recorded cause is lost by a short sample that has %s", (_, share) => {
  const lost = looks.flatMap(({ name, evidence }) => {
    const short = shortSampleOf(evidence, share);
    const found = causesIn(short);
    const missed = causesIn(evidence).filter((id) => !found.includes(id));
    return missed.length === 0 ? [] : [{ name, missed, isCalm: isCalm(short) }];
  });
  expect(lost.length).toBeGreaterThan(0);
  expect(lost.filter((one) => one.isCalm)).toEqual([]);
});

test("the short sample of a healthy cluster is calm, idle or loaded", () => {
  const healthy = sampled.filter(({ name }) => /^a.healthy.cluster.is.(idle|loaded)/.test(name));
  expect(healthy.length).toBeGreaterThan(1);
  expect(healthy.filter(({ evidence }) => !isCalm(shortSampleOf(evidence, 1))).map(({ name }) => name)).toEqual([]);
});

test("a member with one reading of its metrics is not calm", () => {
  const calm = sampled.map(({ evidence }) => shortSampleOf(evidence, 1)).find(isCalm);
  const members = calm?.members.map((one) => ({ ...one, metrics: one.metrics && { first: one.metrics.first } })) ?? [];
  expect(calm && isCalm({ ...calm, members })).toBe(false);
});
