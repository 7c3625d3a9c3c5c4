/** The members that do not run as the cluster file says, although their units and digests are right. */
import type { Reachable } from "../../adapters/host/host.ts";
import { byHand, quorate } from "../../base/errors/advice.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import { startOf } from "../observe/member-start.ts";
import { reachableHost, type Observation } from "../observe/observation.ts";
import { differencesText, overrideReport } from "../observe/override-reports.ts";
import { overridesOf, strayArguments, type Overrides, type WantedUnit } from "../observe/overrides.ts";
import { configIn } from "../observe/unit-command.ts";
import { desiredOf, settledSpec } from "./desired.ts";
import type { Problem } from "./plan.ts";

interface Sight {
  readonly spec: Spec;
  readonly observation: Observation;
  readonly version: string;
}

/** The unit that the cluster file asks for. */
export function wantedUnit({ spec, observation, version }: Sight, member: MemberSpec, host: Reachable): WantedUnit {
  return { text: desiredOf(settledSpec(spec, observation), member, version, host.arch).unit.text, version };
}

/** By member whose process has other arguments than the file, and would get the right ones by a restart: which. */
export function strayProcesses(sight: Sight): Record<string, string> {
  const strays: Record<string, string> = {};
  for (const member of sight.spec.members) {
    const host = reachableHost(sight.observation, member.name);
    if (host?.ownStart?.running === undefined) continue;
    const differences = strayArguments(overridesOf(member, host, wantedUnit(sight, member, host)));
    if (differences.length > 0) strays[member.name] = differencesText(differences);
  }
  return strays;
}

export function dropInProblem(spec: Spec, { name }: MemberSpec, overrides: Overrides): Problem | undefined {
  const report = overrideReport(name, overrides);
  const about = { code: "E_DROP_IN", member: name } as const;
  if (report !== undefined)
    return { ...about, message: report.message, severity: "degraded", ...adviceFor(spec, report.remedy) };
  const path = overrides.commandFrom;
  if (path === undefined) return undefined;
  const message =
    `${path} on the host of ${name} replaces the command of the unit. ` +
    `It has the arguments of the cluster file now, but a change of settings or version would not reach ${name}`;
  const remedy = byHand`on the host of ${name}, remove all ExecStart= lines from ${path}; then run ${quorate("up")}`;
  return { ...about, message, severity: "warn", ...adviceFor(spec, remedy) };
}

/** For `status`, which chooses no version: each member is compared at that of its own unit. */
export function overrideProblems(spec: Spec, observation: Observation): Problem[] {
  return spec.members.flatMap((member): Problem[] => {
    const host = reachableHost(observation, member.name);
    if (host?.ownStart === undefined || configIn(host.texts[member.paths.unit] ?? "") === undefined) return [];
    const version = startOf(member, host)?.version ?? spec.etcd.version;
    if (version === undefined) return [];
    const overrides = overridesOf(member, host, wantedUnit({ spec, observation, version }, member, host));
    const ofDropIns = dropInProblem(spec, member, overrides);
    const strays = strayArguments(overrides);
    if (strays.length === 0 || ofDropIns?.severity === "degraded") return ofDropIns === undefined ? [] : [ofDropIns];
    const message = `etcd on ${member.name} was started with other arguments: ${differencesText(strays)}`;
    const advice = adviceFor(spec, byHand`run ${quorate("up")}, which restarts it`);
    return [{ code: "E_OTHER_ARGUMENTS", member: member.name, message, severity: "degraded", ...advice }];
  });
}
