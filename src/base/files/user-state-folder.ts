/** Where the records of clusters are that no file describes. */
import { homedir } from "node:os";
import { isAbsolute, join } from "node:path";

/** `quorate` in XDG_STATE_HOME, or else in ~/.local/state. It may not exist. */
export function userStateFolder(env: NodeJS.ProcessEnv): string {
  const { XDG_STATE_HOME: named = "", HOME: home = "" } = env;
  return join(isAbsolute(named) ? named : join(isAbsolute(home) ? home : homedir(), ".local", "state"), "quorate");
}

/** Has one folder per cluster, whose name is the cluster's ID. */
export const clustersFolder = (env: NodeJS.ProcessEnv): string => join(userStateFolder(env), "clusters");

export const clusterFolder = (env: NodeJS.ProcessEnv, clusterId: string): string =>
  join(clustersFolder(env), clusterId);
