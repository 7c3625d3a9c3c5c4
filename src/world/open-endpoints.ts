/** Opens the members' API at endpoints that a user has named, without a cluster file. */
import { openCluster } from "../adapters/etcd/grpc-cluster.ts";
import type { Timeouts } from "../adapters/etcd/transport/session.ts";
import type { Clock } from "../base/time/clock.ts";
import type { Connection } from "../cluster-file/connection.ts";
import { metricsUrlAt } from "../cluster-file/metrics-urls.ts";
import { clusterTargetOf } from "../cluster-file/target.ts";
import { platformOfCluster } from "../platforms/of-cluster.ts";
import type { OpenedMachines } from "./open-machines.ts";
import type { ConnectionWorld, World } from "./world.ts";

export async function openEndpoints(
  connection: Connection,
  clock: Clock,
): Promise<ConnectionWorld & Pick<World, "close">> {
  const { login } = connection;
  const target = clusterTargetOf(connection);
  if (target.kind === "workload") {
    const { openWorkload } = await import("./open-workload.ts");
    return withCluster(connection, await openWorkload(target.workload, login), clock);
  }
  if (target.kind === "machines") {
    const { openMachines } = await import("./open-machines.ts");
    return withCluster(connection, await openMachines(target.machines, connection), clock);
  }
  const { clusterOptionsOf, openLoginFiles } = await import("./login-files.ts");
  const authority = openLoginFiles(login);
  // Later, a file that cannot be used would look like members that do not answer.
  await authority.storedClient();
  login?.user?.password.reveal();
  const cluster = openCluster({
    ...clusterOptionsOf(login, authority),
    timeouts: transportTimeouts(connection),
    mayBeBalanced: true,
    metricsRoutesOf: (clientUrl) => metricsUrlsOf(connection, clientUrl).map((url) => ({ url })),
  });
  return { cluster, authority, clock, close: () => cluster.close() };
}

function metricsUrlsOf(connection: Connection, clientUrl: string): string[] {
  const url = metricsUrlAt(connection, clientUrl);
  const { httpPort } = platformOfCluster(connection);
  // Behind a forwarded port, the platform's port could be that of another member.
  if (httpPort === undefined || url !== clientUrl || new URL(url).port !== "2379") return [url];
  return [url, Object.assign(new URL(url), { port: String(httpPort) }).origin];
}

/** @param opened has the ways to the members that were found */
function withCluster(
  connection: Connection,
  opened: OpenedFound,
  clock: Clock,
): ConnectionWorld & Pick<World, "close"> {
  const { options, authority, containers } = opened;
  const cluster = openCluster({ ...options, timeouts: transportTimeouts(connection) });
  return {
    cluster,
    authority,
    ...(containers && { containers }),
    ...(options.through && { through: options.through }),
    ...(options.peerThrough && { peerThrough: options.peerThrough }),
    clock,
    close: () => cluster.close().finally(() => opened.close()),
  };
}

type OpenedFound = OpenedMachines & Pick<World, "containers">;

export const transportTimeouts = ({ timeouts = {} }: Connection): Partial<Timeouts> => ({
  ...(timeouts.dialMs !== undefined && { connect: timeouts.dialMs }),
  ...(timeouts.keepaliveMs !== undefined && { keepalive: timeouts.keepaliveMs }),
  ...(timeouts.keepaliveAnswerMs !== undefined && { answer: timeouts.keepaliveAnswerMs }),
});
