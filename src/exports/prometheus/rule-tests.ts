/** The unit tests of the alert rules, in the format of `promtool test rules`. */
import type { AlertRule, Series } from "./rule.js";
import { alertRules, annotationsOf } from "./rules.js";

type Labels = Readonly<Record<string, string>>;

const examples: Labels = { cluster: "example", member: "a", use: "a server", source: "hosts", task: "backup" };

/** @param ruleFile path of the rule file, relative to the file of the tests */
export const ruleTests = (ruleFile: string): object => ({
  rule_files: [ruleFile],
  evaluation_interval: "1m",
  tests: alertRules.flatMap(testsOf),
});

function testsOf(rule: AlertRule): object[] {
  const { alert, severity, minutes, fires, quiet } = rule;
  const { summary } = annotationsOf(rule, (label) => `<${label}>`);
  const labels = Object.fromEntries(Object.entries(examples).filter(([label]) => summary.includes(`<${label}>`)));
  const firing = {
    exp_labels: { ...labels, severity },
    exp_annotations: annotationsOf(rule, (label) => labels[label] ?? ""),
  };
  const at = (minute: number, ...alerts: object[]): object => ({
    alertname: alert,
    eval_time: `${minute}m`,
    exp_alerts: alerts,
  });
  const test = (name: string, series: Series, ...expected: object[]): object => ({
    name: `${alert} ${name}`,
    interval: "1m",
    input_series: Object.entries(series).map(([selector, values]) => ({
      series: withLabels(selector, { job: selector.startsWith("quorate_") ? "quorate" : "etcd", ...labels }),
      values: typeof values === "number" ? `${values}+0x90` : values,
    })),
    alert_rule_test: expected,
  });
  return [
    test(`fires, but not within ${minutes}m`, fires, at(minutes - 1), at(85, firing)),
    ...quiet.map((changes, index) => test(`is quiet (${index + 1})`, { ...fires, ...changes }, at(85))),
  ];
}

/** The selector's own labels take precedence. */
function withLabels(selector: string, labels: Labels): string {
  const [name = "", own = ""] = selector.split(/[{}]/);
  const added = Object.entries(labels).flatMap(([key, value]) => (own.includes(`${key}=`) ? [] : `${key}="${value}"`));
  return `${name}{${[...added, own].filter((pair) => pair !== "").join(",")}}`;
}
