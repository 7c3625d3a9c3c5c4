/** Gives a job its own network, processes and mounts. So no port is taken, and no process outlives the job. */
import { spawnSync } from "node:child_process";

/** @param argv the command. It becomes the first process there, so it must collect orphans, as a shell does. */
export type Isolate = (argv: readonly string[]) => string[];

const namespaces = ["--net", "--pid", "--mount-proc", "--kill-child"];
const withLoopback = ["sh", "-c", 'PATH="$PATH:/usr/sbin:/sbin" ip link set lo up && exec "$@"', "sh"];
const endsWithRunner = ["setpriv", "--pdeathsig", "KILL"];

export const isolateAsRoot: Isolate = (argv) => [...endsWithRunner, "unshare", ...namespaces, ...withLoopback, ...argv];

/** Root of a user namespace sets up the network, and a second such namespace gives the user's own IDs back. */
const asUser: Isolate = (argv) => {
  const ownIds = ["unshare", `--map-user=${process.getuid?.()}`, `--map-group=${process.getgid?.()}`];
  return [...endsWithRunner, "unshare", "--map-root-user", ...namespaces, ...withLoopback, ...ownIds, ...argv];
};

export const isRoot = (): boolean => process.getuid?.() === 0;

/** @returns nothing where this user may make no namespaces */
export function findIsolation(): Isolate | undefined {
  const isolate = isRoot() ? isolateAsRoot : asUser;
  const [program = "", ...args] = isolate(["true"]);
  return spawnSync(program, args, { stdio: "ignore" }).status === 0 ? isolate : undefined;
}
