/** The spec with which the members of a target are repaired. */
import { QuorateError } from "../../../base/errors/errors.ts";
import { repeating } from "../../../base/errors/advice.ts";
import type { Connection } from "../../../cluster-file/connection.ts";
import { specOfMachines } from "../../../cluster-file/machines-spec.ts";
import { needsHosts } from "../../../cluster-file/needs-hosts.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import { clusterTargetOf } from "../../../cluster-file/target.ts";
import { specOfWorkload } from "../../../cluster-file/workload-spec.ts";

/** @throws QuorateError E_NEEDS_HOSTS for endpoints; E_ADOPT_*, E_DATA_ELSEWHERE, E_NOT_ROOT */
export async function repairSpecOf(connection: Connection, env: NodeJS.ProcessEnv): Promise<Spec> {
  const target = clusterTargetOf(connection);
  const { records, file } = connection;
  if (target.kind === "cluster-file") return target.spec;
  if (target.kind === "this-machine") return specOfThisMachine(connection, target.id, env);
  if (target.kind === "endpoints" || records === undefined) throw needsHosts(file);
  if (target.kind === "machines") return specOfMachines(connection, target.machines, records);
  const spec = specOfWorkload(connection, target.workload, records);
  await (await import("./unit-owner.ts")).demandNoUnit(target.workload);
  return spec;
}

async function specOfThisMachine(connection: Connection, id: string, env: NodeJS.ProcessEnv): Promise<Spec> {
  const { memberHere, onThisMachine } = await import("../here/search.ts");
  const { connectionOnMachines, obstacleError } = await import("./on-machines.ts");
  const { titleOfFound } = await import("../here/titles.ts");
  const { obstacleToRepair } = await import("../here/obstacle.ts");
  const here = await memberHere(id);
  const obstacle = obstacleToRepair(here);
  if (obstacle === "root")
    throw new QuorateError("E_NOT_ROOT", `only root can repair ${titleOfFound(here)}`, {
      remedies: [repeating`run the same command with sudo`],
    });
  if (obstacle !== undefined) throw obstacleError(obstacle, titleOfFound(here));
  const found = await onThisMachine((host) =>
    connectionOnMachines(connection, [{ host, machine: { kind: "local" }, found: here }], { env }),
  );
  return specOfMachines(found, found.machines, found.records);
}
