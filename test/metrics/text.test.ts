import { expect, test } from "vitest";
import { grafanaBoard } from "../../src/jobs/export/formats/grafana/board.ts";
import { ruleFile } from "../../src/jobs/export/formats/prometheus/rules.ts";
import type { ClusterState } from "../../src/serve/monitor/state.ts";
import { metrics, metricsText } from "../../src/serve/monitor/metrics/text.ts";
import { fullState, now, observed, unknownState } from "./states.ts";

const namesOf = (state: ClusterState): string[] => [...new Set(metricsText([state], now).match(/(?<=^quorate_)\w+/gm))];

test("every metric has its value in base units", async () => {
  expect(namesOf(fullState)).toEqual(metrics.map(({ name }) => name));
  await expect(metricsText([fullState], now).replaceAll(/^#.*\n/gm, "")).toMatchFileSnapshot("__golden__/samples.txt");
});

test("what is unknown has no sample", () => {
  expect(namesOf({ ...unknownState, hashes: { verdict: "open", odd: [] } })).toEqual([
    ...["health", "leader_changes_total", "member_info", "member_desired", "file_problems", "serve_active"],
    ...["observation_timestamp_seconds", "observation_stale"],
  ]);
});

test("an old observation is not reported as the present state, but backups and certificates keep ageing", () => {
  const names = namesOf({ ...fullState, observed: observed({ at: 1, everyMs: 1, stale: true }) });
  expect(names.filter((name) => /^(member|host|quorum|hashes|plan|alarms)/.test(name))).toEqual([]);
  expect(names).toEqual(expect.arrayContaining(["backup_age_seconds", "certificate_expiry_timestamp_seconds"]));
});

test("rules and board use only metrics that quorate has", () => {
  const used = JSON.stringify([ruleFile(), grafanaBoard("")]).match(/(?<=quorate_)\w+/g) ?? [];
  expect(used.length).toBeGreaterThan(30);
  expect(used.filter((one) => !metrics.some(({ name }) => name === one))).toEqual([]);
});
