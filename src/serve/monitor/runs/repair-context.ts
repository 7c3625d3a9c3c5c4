/** The context for a repair. Each piece of work has its own world, so a job may ask for other members. */
import { dirname } from "node:path";
import { specBehind, type Connection } from "../../../cluster-file/connection.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import type { Context } from "../../../jobs/connect/context.ts";
import { repairSpecOf } from "../../../jobs/connect/machines/repair-spec.ts";
import { withMembersFound } from "../../../jobs/connect/workload/of-file.ts";
import type { Watched } from "../watched.ts";
import { inOwnWorld } from "./task.ts";

/** @param run command: for the lock and the journal. text: that of the cluster file */
export function repairContext(
  watched: Watched,
  connection: Connection,
  run: { readonly command: string; readonly text?: string },
): Context {
  let finding: Promise<Connection> | undefined;
  const readConnection = (): Promise<Connection> => (finding ??= withMembersFound(connection, watched.shared));
  let specifying: Promise<Spec> | undefined;
  const readSpec = (): Promise<Spec> =>
    (specifying ??= readConnection().then((found) => repairSpecOf(found, watched.shared.env)));
  const inWorld: Context["inWorld"] = async ({ spec: other, observing = false, behindFence }, work) => {
    const spec = other ?? (await readSpec());
    const world = await watched.shared.open(spec, { observing, behindFence });
    try {
      return await work(spec, world);
    } finally {
      await world.close();
    }
  };
  const inConnection: Context["inConnection"] = async (work) =>
    inOwnWorld(watched, await readConnection(), (cluster) => work(cluster.connection, cluster.world));
  return {
    file: connection.file ?? "",
    cwd: connection.file === undefined ? watched.shared.cwd : dirname(connection.file),
    command: run.command,
    options: { env: watched.shared.env, warn: (line) => watched.log("warn", line) },
    readConnection,
    inConnection,
    readSpec,
    readText: async () => run.text,
    inWorld,
    inApi: (work) => inWorld({ observing: true }, work),
    inVaults: (work) => inConnection((_, world) => work(world, specBehind(connection))),
  };
}
