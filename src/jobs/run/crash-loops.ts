/** A member that crash-loops runs in one observation and has failed in the next. That is no change of the cluster. */
import type { HostObservation } from "../../adapters/host/host.js";
import { reachableHost, type Observation } from "../../engine/observe/observation.js";

/** @returns the observation, with each such member at the point of its loop at which it was `earlier` */
export function withCrashLoopsAsIn(earlier: Observation, now: Observation): Observation {
  const hosts = Object.entries(now.hosts).map(([name, host]): [string, HostObservation] => {
    const before = reachableHost(earlier, name)?.service;
    if (before === undefined || host.reach !== "reachable") return [name, host];
    const states = [before.state, host.service.state];
    const isSilent = [earlier, now].every(({ etcd }) => etcd[name]?.state !== "serving");
    const loops = isSilent && states.includes("failed") && !states.includes("stopped");
    return [name, loops ? { ...host, service: before } : host];
  });
  return { ...now, hosts: Object.fromEntries(hosts) };
}
