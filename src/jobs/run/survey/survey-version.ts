/** The sources from which a survey chooses the version. */
import type { Formed } from "../../../adapters/records/ledger.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { oldestFirst } from "../../../base/versions/versions.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import { factsOf } from "../../../engine/observe/facts-of.ts";
import { startOf } from "../../../engine/observe/member-start.ts";
import { reachableHost, type Observation } from "../../../engine/observe/observation.ts";
import type { Goal } from "../../../engine/plan/plan.ts";

/**
 * The newest version that the units of members with data start. The records may be older: they get the version only at
 * the end of a run in which everything succeeded.
 */
export function versionInUnits(spec: Spec, observation: Observation, formed: Formed | undefined): string | undefined {
  const facts = factsOf(spec, observation, [], formed);
  if (facts.formed === "no") return undefined;
  const started = spec.members.filter(({ name }) => facts.members[name]?.data === "ours");
  const starts = started.map((member) => startOf(member, reachableHost(observation, member.name)));
  return oldestFirst(starts.flatMap((start) => start?.version ?? [])).at(-1);
}

interface VersionChoice {
  readonly version: string;
  /** Where the version comes from, in words. */
  readonly source: string;
  readonly warnings: readonly string[];
  readonly unpinned?: string | undefined;
}

/**
 * Without a version in the cluster file, a running cluster keeps its version, whatever was chosen for it earlier.
 * Members that run different versions are the result of an interrupted run. They go to the newest of these versions,
 * since a downgrade has to be enabled in etcd and is done only on request.
 */
export const versionNamed = (version: string | undefined, source: string): VersionChoice | undefined =>
  version === undefined ? undefined : { version, source, warnings: [] };

/** Whether a version that is chosen now is that of a new cluster on hosts. One on this machine must start at once. */
export const foundsOnHosts = ({ members }: Spec, goal: Goal): boolean =>
  goal === "running" && members.some(({ host }) => host.kind !== "local");

export function firstArch(observation: Observation): string {
  for (const host of Object.values(observation.hosts)) if (host.reach === "reachable") return host.arch;
  const failure = Object.values(observation.hosts).find((host) => host.reach === "unreachable");
  if (failure?.reach === "unreachable") throw failure.error;
  throw new QuorateError("E_HOST_UNREACHABLE", "no host can be reached");
}
