import type { EtcdRunners, Host } from "../../../adapters/host/host.ts";
import { isThrowAwayUnit } from "../../../cluster-file/throw-away-unit.ts";

/** The units and containers of a host that may run etcd, also those that are stopped. */
export async function findRunners(host: Host): Promise<EtcdRunners> {
  let runners: EtcdRunners = { units: [], containers: [] };
  await host.act([{ do: "find-etcd", answer: (found) => (runners = found) }]);
  return { ...runners, units: runners.units.filter((unit) => !isThrowAwayUnit(unit)) };
}
