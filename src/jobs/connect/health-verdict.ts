/** The verdict on a health check that has failed. It uses only the members' API, so that it waits for no host. */
import type { Connection } from "../../cluster-file/connection.js";
import { endpointAfter } from "../../engine/observe/failed-request.js";
import type { Health } from "../../engine/observe/health.js";
import type { EndpointObservation } from "../../engine/observe/observation.js";
import { observeEndpoint, withPublished } from "../../engine/observe/observe.js";
import { observeAnswers, verdictOn } from "../../engine/diagnosis/verdict/observe-answers.js";
import type { ClusterVerdict } from "../../engine/observe/verdict.js";
import type { ConnectionWorld } from "../../world/world.js";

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
