/** The name of a workload's records and backups. Two clusters with the same names have the same ID too. */
import { readdir } from "node:fs/promises";
import { recordedProjects } from "../../../adapters/records/project-records.ts";
import { digestOf } from "../../../base/files/digest.ts";
import { clusterFolder, clustersFolder } from "../../../base/files/user-state-folder.ts";
import type { ProjectPlace } from "../../../cluster-file/compose-project.ts";
import { lastingNameOf, taskNamed } from "../../../cluster-file/swarm-task.ts";
import { readLastTaken } from "../../../data/backup/last-taken.ts";
import { namePattern } from "../../../data/backup/manifest.ts";
import { nameInKey } from "../../../data/backup/namesakes.ts";
import { containerName, taskAt, type ContainerCluster } from "./clusters.ts";

/** @returns undefined unless Compose has made the containers on the first one's machine */
export function projectOf({ starts }: ContainerCluster): ProjectPlace | undefined {
  const { scope } = starts[0].found;
  const places = starts.flatMap(({ found }) =>
    found.scope === scope && found.place.kind === "engine" ? [found.place] : [],
  );
  const projects = places.flatMap(({ project }) => project ?? []);
  if (projects[0] === undefined) return undefined;
  return {
    scope,
    name: projects[0].name,
    // After a move, containers that were not made anew still have the earlier paths.
    directories: distinct(projects.map(({ directory }) => directory)),
    files: distinct(projects.flatMap(({ files }) => files.slice(0, 1))),
    services: distinct(places.flatMap(({ service }) => service ?? [])),
  };
}

const distinct = (texts: readonly string[]): string[] => [...new Set(texts)].sort();

const overlap = (one: readonly string[], other: readonly string[]): boolean => one.some((text) => other.includes(text));

const keyAt = (scope: string, name: string, ...more: string[]): string =>
  `${name}-${digestOf([scope, name, ...more].join(" ")).slice(0, 8)}`;

/** The key of its name and machine, unless a project in another directory has been backed up under that. */
export async function recordsKeyOf(cluster: ContainerCluster, env: NodeJS.ProcessEnv): Promise<string> {
  const { name, starts } = cluster;
  const keyOf = (...more: string[]): string => keyAt(starts[0].found.scope, name, ...more);
  if (taskAt(starts[0]) !== undefined) return keyOfService(cluster, keyOf(), env);
  const project = projectOf(cluster);
  if (project === undefined) return keyOf();
  const recorded = await recordedProjects(clustersFolder(env));
  const alike = [...recorded].filter(
    ([, one]) => one.scope === project.scope && one.name === project.name && overlap(one.services, project.services),
  );
  const [own] = alike.find(([, one]) => overlap(one.directories, project.directories)) ?? [];
  const known = own ?? (await keyBeforeMove(cluster, project, alike));
  if (known !== undefined) return known;
  // A project that has moved away from this directory has taken its key along.
  for (let more: string[] = []; ; more = [...more, ...project.directories]) {
    const holder = recorded.get(keyOf(...more));
    const isOwn =
      holder === undefined
        ? more.length > 0 || !(await isOfOtherMember(keyOf(), cluster, env))
        : overlap(holder.directories, project.directories);
    if (isOwn) return keyOf(...more);
  }
}

/** Records that are named after a task's container have backups and their signing key, so the newest stay in use. */
async function keyOfService({ starts }: ContainerCluster, lasting: string, env: NodeJS.ProcessEnv): Promise<string> {
  const [first] = starts;
  const ofTasks = (await readdir(clustersFolder(env)).catch((): string[] => [])).filter((key) => {
    const container = nameInKey(key);
    const isOfTask = taskNamed(container) !== undefined && lastingNameOf(container) === containerName(first);
    return isOfTask && key === keyAt(first.found.scope, container);
  });
  if (ofTasks.length === 0) return lasting;
  const last = await readLastTaken([lasting, ...ofTasks].map((key) => clusterFolder(env, key)));
  return ofTasks.find((key) => key === last?.manifest.cluster) ?? lasting;
}

/** Releases up to 0.4.0 recorded no project. Their last backup can still show a cluster of one that is none of these. */
async function isOfOtherMember(key: string, { starts }: ContainerCluster, env: NodeJS.ProcessEnv): Promise<boolean> {
  const { manifest } = (await readLastTaken([clusterFolder(env, key)])) ?? {};
  if (manifest?.compared?.voters !== 1) return false;
  return starts.every(
    ({ settings: { name } }) => name !== undefined && namePattern.test(name) && name !== manifest.member,
  );
}

/** A project has moved if its file is at the new place, and exactly one with its services has lost its own. */
async function keyBeforeMove(
  { starts }: ContainerCluster,
  project: ProjectPlace,
  alike: readonly (readonly [key: string, ProjectPlace])[],
): Promise<string | undefined> {
  const { hasFileOnMachine } = starts[0].found;
  if (alike.length === 0 || hasFileOnMachine === undefined) return undefined;
  const look = async ({ files }: ProjectPlace): Promise<(boolean | undefined)[]> => {
    const answers: (boolean | undefined)[] = [];
    for (const file of files) answers.push(await hasFileOnMachine(file));
    return answers;
  };
  // Compose may have run elsewhere, as in Portainer's container. No file is on this machine then.
  if (!(await look(project)).includes(true)) return undefined;
  const gone: string[] = [];
  for (const [key, earlier] of alike) if ((await look(earlier)).every((exists) => exists === false)) gone.push(key);
  return gone.length === 1 ? gone[0] : undefined;
}
