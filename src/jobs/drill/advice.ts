/** The members' settings, and what they and a drill suggest. Pure. */
import type { DrilledMember, DrillReport } from "../../adapters/records/drill-report.ts";
import { byHand, namesText, quorate } from "../../base/errors/advice.ts";
import { hazardsOf } from "../../base/versions/hazards.ts";
import { compareVersions, isExactVersion } from "../../base/versions/versions.ts";
import { drillName, isLoss } from "../../cluster-file/drill.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { startOf } from "../../engine/observe/member-start.ts";
import { reachableHost } from "../../engine/observe/observation.ts";
import type { Plan } from "../../engine/plan/plan.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import type { Survey } from "../run/survey/survey.ts";
import { timeText } from "../heal/decision.ts";
import { electionMsOf } from "./report.ts";

export function drilledMembers({ spec, observation }: Survey, { before }: Plan): DrilledMember[] {
  return spec.members.map((member) => {
    const { name } = member;
    const version = before.members[name]?.version ?? "";
    const start = startOf(member, reachableHost(observation, name));
    const setting = (flag: string, usual: string): string | undefined =>
      start?.flags[flag]?.value ?? (start?.hasAllFlags === true ? usual : undefined);
    const isOld = isExactVersion(version) && compareVersions(version, "3.5.0") < 0;
    const preVote = setting("pre-vote", String(!isOld));
    return {
      name,
      version,
      electionMs: Number(setting("election-timeout", "1000")) || undefined,
      heartbeatMs: Number(setting("heartbeat-interval", "100")) || undefined,
      preVote: preVote === undefined ? undefined : preVote === "true",
    };
  });
}

/** An election begins within two timeouts. A leader that still sends first takes as long to step down. */
const usualTimeouts = ({ fault, oneWay }: DrillReport): number =>
  fault === "isolate-leader" && oneWay === true ? 4 : 2;

export function adviceAfter(report: DrillReport, spec: Spec): string[] {
  return [preVoteAdvice(report), stallAdvice(report, spec), versionAdvice(report), healingAdvice(report, spec)].filter(
    (advice) => advice !== undefined,
  );
}

function preVoteAdvice({ members = [] }: DrillReport): string | undefined {
  const without = members.filter(({ preVote }) => preVote === false).map(({ name }) => name);
  if (without.length === 0) return undefined;
  return `turn pre-vote on for ${namesText(without)}: without it, a member that was cut off forces an election when it returns`;
}

function stallAdvice(report: DrillReport, spec: Spec): string | undefined {
  const timeouts = (report.longestStallMs ?? 0) / (electionMsOf(report) ?? Infinity);
  if (timeouts <= usualTimeouts(report) + 1) return undefined;
  const { next } = adviceFor(spec, byHand`measure the disks and the network with ${quorate("doctor", "--measure")}`);
  const stall = `${timeouts.toFixed(1)} election timeouts, where up to ${usualTimeouts(report)} are usual`;
  return `in ${drillName(report)}, writes stalled for ${stall}: ${next}`;
}

function versionAdvice({ fault, version }: DrillReport): string | undefined {
  if (fault !== "freeze-leader" || !isExactVersion(version)) return undefined;
  const known = hazardsOf({ trigger: "run", running: [version] }).find(({ id }) => id === "stale-reads");
  return known && `upgrade to the newest patch: in etcd ${version}, ${known.text}, which one drill rarely shows`;
}

function healingAdvice({ fault, longestStallMs }: DrillReport, spec: Spec): string | undefined {
  const { heal } = spec;
  if (!isLoss(fault) || longestStallMs === undefined) return undefined;
  if (heal?.mode === "on") return `expect ${timeText(heal.graceMs)} more in a real failure, for healing's grace period`;
  return "turn self-healing on: without it, a real failure waits for a person";
}
