/** Observe a cluster and report its problems and risks. Never changes anything. */
import { configurationFlags } from "../../engine/observe/configuration-file.js";
import { configurationFileOf, type Flags } from "../../engine/observe/flags.js";
import { advise, type Advice } from "../../diagnosis/advise/advise.js";
import { advisedCluster, processOf } from "../../diagnosis/advise/of-observation.js";
import { observeEndpoints, observeTrust, withPublished } from "../../engine/observe/observe.js";
import { observeVerdict } from "../../engine/observe/verdict/observe-answers.js";
import type { Spec } from "../../cluster-file/spec.js";
import type { World } from "../../world/world.js";
import { backupSummary } from "../backup/backup-summary.js";
import { observeHosts, textOn, type Hosts } from "../change/observe-hosts.js";
import { restoreNeeds } from "../restore/restore-needs.js";

/** @returns the most severe advice first; it includes hosts and members that do not answer */
export async function adviceOf(spec: Spec, world: World): Promise<Advice[]> {
  const at = world.clock.now();
  const [hosts, etcd, backup] = await Promise.all([
    observeHosts(spec, world, () => ({ program: "etcd" })),
    observeEndpoints(spec, world),
    backupSummary(spec, world),
  ]);
  const answered = { at, hosts, etcd, ...(await observeTrust(spec, world, hosts, at)) };
  const observation = await withPublished(spec, world, answered);
  const configurations = await readConfigurations(spec, world, hosts);
  const cluster = advisedCluster(spec, observation, (member, path) => configurations[`${member}:${path}`]);
  const needs = await Promise.all(spec.members.map((member) => restoreNeeds(spec, world, observation, member)));
  const members = cluster.members.map((member, index) => ({ ...member, restore: needs[index] }));
  return advise({ ...cluster, members, backup, verdict: await observeVerdict(spec, world, observation) });
}

/** Read the configuration files that etcd runs with in adopted clusters. Without any, no host is asked again. */
async function readConfigurations(spec: Spec, world: World, hosts: Hosts): Promise<Record<string, Flags>> {
  const questions = spec.members.flatMap(({ name: member }) => {
    const host = hosts[member];
    const process = host?.reach === "reachable" ? processOf(host) : undefined;
    const path = process && configurationFileOf(process.arguments, process.environment);
    return path === undefined || !path.startsWith("/") ? [] : [{ member, path }];
  });
  if (questions.length === 0) return {};
  const again = await observeHosts(spec, world, ({ name }) => ({
    texts: questions.filter(({ member }) => member === name).map(({ path }) => path),
  }));
  return Object.fromEntries(
    questions.flatMap(({ member, path }) => {
      const text = textOn(again[member], path);
      const flags = text === undefined ? undefined : configurationFlags(text);
      return flags === undefined ? [] : [[`${member}:${path}`, flags]];
    }),
  );
}
