/** After `quorate stop MEMBER`: that member does not run, the hosts have the record, and the others serve. */
import { reachableHost, type Observation } from "../observe/observation.ts";
import { stopsOn } from "../observe/stop-record.ts";
import { deviates, notSeen, transient, type Deviation } from "./deviation.ts";
import type { Evidence, Expectation } from "./expectation.ts";
import { serviceDeviations } from "./members-serve.ts";

export function memberStopDeviations(expected: Expectation, { observation }: Evidence): Deviation[] {
  const { spec, only: [stopped] = [], leftAlone = [] } = expected;
  if (stopped === undefined) return [];
  const withoutRecord = spec.members.filter(({ name }) => {
    const host = reachableHost(observation, name);
    return host !== undefined && !leftAlone.includes(name) && !stopsOn(host).some(({ member }) => member === stopped);
  });
  return [
    ...processOf(stopped, observation),
    ...withoutRecord.map(({ name }) => deviates(name, `a record of the stop of ${stopped}`, "none")),
    ...serviceDeviations({ ...spec, members: spec.members.filter(({ name }) => name !== stopped) }, observation),
  ];
}

function processOf(name: string, observation: Observation): Deviation[] {
  if (observation.etcd[name]?.state === "serving") return [transient(deviates(name, "no process", "it serves"))];
  const state = reachableHost(observation, name)?.service.state;
  if (state === undefined) return [notSeen(name, "no process", "its host cannot be reached")];
  return state === "stopped" ? [] : [transient(deviates(name, "no process", state))];
}
