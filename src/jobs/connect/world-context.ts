/** The context of a caller that has read the cluster file and opened a world itself, as `serve` has. */
import { dirname } from "node:path";
import { invariant } from "../../base/errors/errors.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { needsHosts } from "../../cluster-file/needs-hosts.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { connectedWorld } from "../../world/connected.ts";
import type { ConnectedWorld, World } from "../../world/world.ts";
import type { Context } from "./context.ts";

/**
 * The world stays open. Jobs that need a world of another kind, such as one behind the fence, cannot use this context.
 * @param run command: for the lock and the journal. text: that of the cluster file from which the spec was read
 */
export function worldContext(
  spec: Spec,
  world: World,
  run: { readonly command: string; readonly text?: string },
): Context {
  return {
    file: spec.file,
    cwd: dirname(spec.file),
    command: run.command,
    options: {},
    hasOneWorld: true,
    readConnection: async () => spec,
    inConnection: (work) => work(spec, connectedWorld(spec, world)),
    readSpec: async () => spec,
    readText: async () => run.text,
    inWorld(needs, work) {
      const isUsual = needs.spec === undefined && needs.renew === undefined && needs.behindFence !== true;
      invariant(isUsual, "the job can use the world of its caller");
      return work(spec, world);
    },
    inApi: (work) => work(spec, world),
    inVaults: (work) => work(world, spec),
  };
}

/** The same for a connection without a cluster file, and a world from `openConnection`. */
export function connectionContext(
  connection: Connection,
  world: ConnectedWorld,
  run: { readonly command: string; readonly text?: string },
): Context {
  const refuse = (): Promise<never> => Promise.reject(needsHosts(connection.file));
  return {
    file: connection.file ?? "",
    cwd: connection.file === undefined ? process.cwd() : dirname(connection.file),
    command: run.command,
    options: {},
    readConnection: async () => connection,
    inConnection: (work) => work(connection, world),
    readSpec: refuse,
    readText: async () => run.text,
    inWorld: refuse,
    inApi: refuse,
    inVaults: (work) => work(world, undefined),
  };
}
