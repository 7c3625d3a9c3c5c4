/** Observations of healthy hosts with some differences, and the problems that hazard checks find in them. */
import type { HostObservation, Reachable } from "../../src/adapters/host/host.ts";
import { markerText } from "../../src/engine/observe/member-marker.ts";
import type { Observation } from "../../src/engine/observe/observation.ts";
import { hazards } from "../../src/engine/plan/hazards.ts";
import type { Problem } from "../../src/engine/plan/plan.ts";
import { otherwise, type Otherwise } from "./world-of.ts";
import { converge } from "../../src/engine/plan/converge.ts";
import { unmetNeeds } from "../../src/engine/plan/hazards/needs.ts";
import { foreignListLeft } from "../../src/engine/plan/hazards/trust.ts";

const disk = { freeBytes: 2 ** 40, readOnly: false, noExec: false, mount: "/", real: "/" };
const host = {
  ...{ reach: "reachable", arch: "amd64", systemd: 252, root: true, openssl: true, clockSkew: 0 },
  ...{
    memoryTotal: 2 ** 33,
    releases: {},
    moved: [],
    binaryUsers: [],
    disks: {},
    stats: {},
    texts: {},
    listeners: [],
    data: { kind: "absent" },
  },
  service: { state: "running", restarts: 0, dropIns: [], logTail: [], pid: 7 },
} as unknown as Reachable;

export interface Situation extends Otherwise {
  readonly hosts?: Readonly<Record<string, Partial<HostObservation>>>;
  readonly observation?: Partial<Observation>;
}

export const fullDisk = { ...disk, freeBytes: 2 ** 20 };
export const noExec = { ...disk, noExec: true };

export function observationOf({ hosts = {}, observation = {}, ...other }: Situation): Observation {
  const { spec, clusterId } = otherwise(other).request;
  const all = [...spec.members, ...spec.former].map(({ name, address }) => [
    name,
    {
      ...host,
      machineId: `machine-${name}`,
      addresses: [address, "127.0.0.1"],
      marker: markerText({ member: name, clusterId }),
      ...hosts[name],
    },
  ]);
  return { at: 0, hosts: Object.fromEntries(all) as Observation["hosts"], etcd: {}, trust: {}, ...observation };
}

export function problemsIn(situation: Situation): Problem[] {
  const { request, facts } = otherwise(situation);
  const context = { ...request, request, facts, observation: observationOf(situation) };
  const found = hazards(context);
  const plan = converge(request, facts, found);
  const checked = { ...plan, problems: [...found, ...unmetNeeds(context, plan)] };
  const keepsList = request.goal === "running" || request.goal === "renewed";
  return [...checked.problems, ...(keepsList ? foreignListLeft(request.spec, context.observation, checked) : [])];
}

export const problemLine = ({
  severity,
  code,
  member,
  message,
  passing,
  limits,
  expected,
  found,
  next,
}: Problem): string =>
  [
    `  ${severity} ${code} ${member ?? "all"}: ${message}`,
    ...(passing === true ? ["may pass"] : []),
    ...(limits === true ? ["limits what is said"] : []),
    ...(expected === undefined ? [] : [`expected ${expected}`]),
    ...(found === undefined ? [] : [`found ${found}`]),
    ...(next === undefined ? [] : [`next: ${next}`]),
  ].join("; ");
