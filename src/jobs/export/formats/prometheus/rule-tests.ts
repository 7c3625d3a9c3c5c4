/** The unit tests of the alert rules, in the format of `promtool test rules`. */
import type { AlertRule, Series } from "./rule.ts";
import { alertRules, annotationsOf } from "./rules.ts";

type Labels = Readonly<Record<string, string>>;

const examples: Labels = {
  cluster: "example",
  member: "a",
  use: "a server",
  source: "hosts",
  task: "backup",
  spare: "d",
  repair: "restore",
};

/** @param ruleFile path of the rule file, relative to the file of the tests */
export const ruleTests = (ruleFile: string): object => ({
  rule_files: [ruleFile],
  // promtool evaluates all rules for each test, so few tests and evaluations keep it fast.
  evaluation_interval: "5m",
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
  const inputOf = (series: Series, more: Labels = {}): object[] =>
    Object.entries(series).map(([selector, values]) => ({
      series: withLabels(selector, { job: selector.startsWith("quorate_") ? "quorate" : "etcd", ...labels, ...more }),
      values: typeof values === "number" ? `${values}+0x90` : values,
    }));
  const test = (claim: string, input: object[], ...expected: object[]): object => ({
    ...{ name: `${alert} ${claim}`, interval: "1m", input_series: input, alert_rule_test: expected },
  });
  const others = quiet.flatMap((changes, index) => inputOf({ ...fires, ...changes }, { cluster: `quiet-${index}` }));
  const end = 5 * Math.ceil(minutes / 5) + 15;
  const firesLate = [at(minutes - 1), at(end, firing)];
  return rule.ofNoCluster === true
    ? [test("fires", inputOf(fires), ...firesLate), test("is quiet", others, at(end))]
    : [test("fires for the cluster example, and for no other", [...inputOf(fires), ...others], ...firesLate)];
}

/** The selector's own labels take precedence. */
function withLabels(selector: string, labels: Labels): string {
  const [name = "", own = ""] = selector.split(/[{}]/);
  const added = Object.entries(labels).flatMap(([key, value]) => (own.includes(`${key}=`) ? [] : `${key}="${value}"`));
  return `${name}{${[...added, own].filter((pair) => pair !== "").join(",")}}`;
}
