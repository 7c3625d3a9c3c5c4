import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { readMarker } from "./member-marker.ts";
import { settingOf } from "./member-start.ts";
import { reachableHost, type Observation } from "./observation.ts";
import { configIn } from "./unit-command.ts";

/** What the members' units depend on besides the cluster file. */
export const observedForUnits = (
  spec: Spec,
  observation: Pick<Observation, "hosts">,
): Pick<Spec, "presentConfigs" | "presentPeerNames" | "withoutUserNamespaces" | "linkedDirectories"> => ({
  presentConfigs: presentConfigs(spec, observation),
  presentPeerNames: presentPeerNames(spec, observation),
  withoutUserNamespaces: spec.members
    .map(({ name }) => name)
    .filter((name) => reachableHost(observation, name)?.lacksUserNamespaces === true),
  linkedDirectories: Object.fromEntries(
    spec.members.map((member) => [member.name, linkedDirectories(member, observation)]),
  ),
});

function linkedDirectories(member: MemberSpec, observation: Pick<Observation, "hosts">): string[] {
  const disks = reachableHost(observation, member.name)?.disks ?? {};
  const { data, walDir } = member.paths;
  return [data, walDir].flatMap((path = "") => {
    const real = disks[path]?.real ?? path;
    return real === path ? [] : [real];
  });
}

/** The configuration digest of each member that has one: that of its process, or else of its unit or its adoption. */
function presentConfigs({ members }: Spec, observation: Pick<Observation, "hosts">): Record<string, string> {
  const configs: Record<string, string> = {};
  for (const { name, paths } of members) {
    const host = reachableHost(observation, name);
    if (host === undefined) continue;
    const config =
      host.service.config ?? configIn(host.texts[paths.unit] ?? "") ?? readMarker(host.marker)?.adopted?.config;
    if (config !== undefined) configs[name] = config;
  }
  return configs;
}

function presentPeerNames({ members }: Spec, observation: Pick<Observation, "hosts">): Record<string, string> {
  const names: Record<string, string> = {};
  for (const member of members) {
    const host = reachableHost(observation, member.name);
    const started = host?.service.config;
    // After a killed run, the unit may be newer than the process.
    if (started !== undefined && started !== configIn(host?.texts[member.paths.unit] ?? "")) continue;
    const name = settingOf(member, host, "peer-cert-allowed-cn");
    if (name !== undefined) names[member.name] = name;
  }
  return names;
}
