/** The pages that are generated from the alert rules and the metrics. */
import { expect, test } from "vitest";
import { alertRules, annotationsOf } from "../../src/jobs/export/formats/prometheus/rules.ts";
import { metrics } from "../../src/serve/monitor/metrics/text.ts";
import { wrap } from "../../src/render/wrap.ts";
import { fullState, now } from "./states.ts";

const paragraph = (text: string): string => wrap(text, 120).join("\n");

test("the runbook has a section for every rule", async () => {
  const sections = alertRules.flatMap((rule) => {
    const { summary, description } = annotationsOf({ ...rule, ofNoCluster: true }, (label) => label.toUpperCase());
    const when = `${rule.severity === "critical" ? "Critical" : "Warning"}, after ${rule.minutes} min: ${summary}.`;
    return [`## ${rule.alert}`, paragraph(when), paragraph(description)];
  });
  const about =
    "What to do about each alert of [`quorate export prometheus`](../monitoring.md#prometheus-and-grafana). Run the commands in the " +
    "directory of the cluster file that the label `cluster` names. Alerts that begin with Quorate need `quorate serve`.";
  const page = `${["# Runbook", paragraph(about), ...sections].join("\n\n")}\n`;
  await expect(page).toMatchFileSnapshot("../../docs/reference/runbook.md");
});

test("every section names a command", () => {
  expect(alertRules.filter(({ runbook }) => !runbook.includes("`"))).toEqual([]);
});

test("the reference has every metric", async () => {
  const rows = metrics.map(({ name, help, samples }) => {
    const labels = Object.keys(samples(fullState, now)[0]?.[0] ?? {});
    return `| \`quorate_${name}\` | ${labels.join(", ")} | ${help} |\n`;
  });
  const about =
    "What `quorate serve` has at `/metrics` ([guide](../monitoring.md#prometheus-and-grafana)). Every sample has the label `cluster`. " +
    "Yes is 1 and no is 0. A value that is unknown has no sample. Values of members and hosts have none while their " +
    "observation is out of date.";
  const page = `# Metrics\n\n${paragraph(about)}\n\n| name | more labels | meaning |\n|---|---|---|\n${rows.join("")}`;
  await expect(page).toMatchFileSnapshot("../../docs/reference/metrics.md");
});
