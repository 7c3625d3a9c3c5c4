/** The verdict on a health check that has failed. It uses only the members' API, so that it waits for no host. */
import type { Connection } from "../../cluster-file/connection.ts";
import { endpointAfter } from "../../engine/observe/failed-request.ts";
import type { Health } from "../../engine/observe/health.ts";
import type { EndpointObservation } from "../../engine/observe/observation.ts";
import { observeEndpoint, withPublished } from "../../engine/observe/observe.ts";
import { observeAnswers, verdictOn } from "../../engine/diagnosis/verdict/observe-answers.ts";
import type { ClusterVerdict } from "../../engine/observe/verdict.ts";
import type { ConnectionWorld } from "../../world/world.ts";

/** @param deadline milliseconds per request */
export async function verdictOnHealth(
  connection: Connection,
  api: Pick<ConnectionWorld, "cluster" | "authority" | "clock">,
  { members }: Health,
  deadline?: number,
): Promise<ClusterVerdict> {
  const endpoints = await Promise.all(
    members.map(async ({ name, url, unreached }): Promise<[string, EndpointObservation]> => {
      if (unreached !== undefined) return [name, endpointAfter(unreached)];
      const endpoint = await observeEndpoint(api.cluster.member(url), deadline);
      return [name, endpoint.state === "serving" ? { ...endpoint, url } : endpoint];
    }),
  );
  const answered = { at: api.clock.now(), hosts: {}, trust: {}, etcd: Object.fromEntries(endpoints) };
  return verdictOn(await observeAnswers(connection, api, await withPublished(connection, api, answered), deadline));
}
