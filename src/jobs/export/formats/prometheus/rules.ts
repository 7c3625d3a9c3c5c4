/** All alert rules, and the file from which Prometheus reads them. */
import type { AlertRule } from "./rule.ts";
import { availabilityRules } from "./rules/availability.ts";
import { dataRules } from "./rules/data.ts";
import { hostRules } from "./rules/host.ts";
import { memberRules } from "./rules/member.ts";
import { serveRules } from "./rules/serve.ts";
import { spaceRules } from "./rules/space.ts";
import { speedRules } from "./rules/speed.ts";

export const alertRules: readonly AlertRule[] = [
  availabilityRules,
  speedRules,
  spaceRules,
  memberRules,
  hostRules,
  dataRules,
  serveRules,
].flat();

/** @param valueOf the text that stands for a label */
export function annotationsOf(
  rule: AlertRule,
  valueOf: (label: string) => string,
): Record<"summary" | "description" | "runbook", string> {
  const filled = (text: string): string => text.replaceAll(/<(\w+)>/g, (_, label: string) => valueOf(label));
  return {
    summary: filled(rule.ofNoCluster === true ? rule.summary : `<cluster>: ${rule.summary}`),
    description: filled(rule.runbook),
    runbook: `docs/reference/runbook.md#${rule.alert.toLowerCase()}`,
  };
}

/** The content of a rule file. It is the same for all clusters. */
export function ruleFile(): object {
  const rules = alertRules.map((rule) => ({
    ...{ alert: rule.alert, expr: rule.expr, for: `${rule.minutes}m`, labels: { severity: rule.severity } },
    annotations: annotationsOf(rule, (label) => `{{ $labels.${label} }}`),
  }));
  return { groups: [{ name: "quorate", rules }] };
}
