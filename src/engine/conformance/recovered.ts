/** After a recovery: the members are one cluster that clients can reach, and nothing of the old one runs. */
import { fenceAddress } from "../../cluster-file/fence.ts";
import { reachableHost, servingIn, type Observation } from "../observe/observation.ts";
import { deviates, notSeen, transient, type Deviation } from "./deviation.ts";
import type { Evidence, Expectation } from "./expectation.ts";
import { serviceDeviations } from "./members-serve.ts";
import { membershipDeviations } from "./membership.ts";
import { alarmDeviations } from "./upkeep.ts";

export function recoveryDeviations(expected: Expectation, { observation }: Evidence): Deviation[] {
  const { spec, recovered, leftAlone = [] } = expected;
  const { case: which, members = [], record } = recovered ?? {};
  if (which === "old-members") return members.flatMap((name) => stillRuns(name, observation));
  if (which === "data-denied") return members.flatMap((name) => stillDenied(name, observation));
  const serving = servingIn(observation.etcd);
  // The members that the withdrawn recovery has stopped are the next case.
  if (recovered?.withdrawn !== undefined)
    return serving.some(({ status }) => status.leaderId !== "0")
      ? []
      : [transient(deviates(undefined, "a leader", "none"))];
  if (which === "stopped")
    return members
      .filter((member) => !serving.some(({ name, status }) => name === member && status.leaderId !== "0"))
      .map((name) => transient(deviates(name, "to serve with a leader", "no answer, or no leader")));
  // The plan reports hosts that are down or cannot be written; their members could not join.
  const listed = serving.flatMap(({ listing }) => listing?.members.flatMap(({ peerUrls }) => peerUrls) ?? []);
  const isUsable = (name: string): boolean =>
    reachableHost(observation, name) !== undefined && !leftAlone.includes(name);
  const there = {
    ...spec,
    members: spec.members.filter(({ name, peer }) => isUsable(name) || listed.includes(peer.url)),
  };
  const floor = [record?.bumpTo, record?.revision].map((one = "0") => BigInt(one));
  return [
    ...serviceDeviations(there, observation),
    ...membershipDeviations(there, observation),
    ...alarmDeviations(observation),
    ...leftAlone
      .filter((name) => !there.members.some((member) => member.name === name))
      .flatMap((name) => stillRuns(name, observation)),
    ...serving
      .filter(({ status }) => record?.removes.includes(status.memberId))
      .map(({ name }) => deviates(name, "a new member", "the old one")),
    ...serving
      .filter(({ status }) => floor.some((revision) => status.revision < revision))
      .map(({ name, status }) => transient(deviates(name, "the recovered revision", `revision ${status.revision}`))),
    ...spec.members.flatMap(({ name, paths }) => {
      const { texts = {}, moved, data, stats, disks } = reachableHost(observation, name) ?? {};
      const copy = `${paths.data}.${record?.copy}`;
      const isInside = data?.kind === "member" && data.beside?.includes(`member.${record?.copy}`) === true;
      // The copy of a linked folder lies beside the real one, where nothing is observed.
      const isLinked = stats?.[paths.data]?.kind === "link" || disks?.[paths.data]?.real !== paths.data;
      return [
        ...(texts[paths.unit]?.includes(fenceAddress) === true ? [deviates(name, "open to clients", "fenced")] : []),
        ...(name === record?.survivor && !isInside && !isLinked && moved?.includes(copy) === false
          ? [deviates(name, `a copy in ${copy}`, "none")]
          : []),
      ];
    }),
  ];
}

function stillRuns(name: string, observation: Observation): Deviation[] {
  const state = reachableHost(observation, name)?.service.state;
  if (state === undefined) return [notSeen(name, "stopped", "its host cannot be reached")];
  return state === "stopped" && observation.etcd[name]?.state === "silent"
    ? []
    : [deviates(name, "stopped", "it runs")];
}

function stillDenied(name: string, observation: Observation): Deviation[] {
  const expected = "data that etcd may open";
  const host = reachableHost(observation, name);
  if (host === undefined) return [notSeen(name, expected, "its host cannot be reached")];
  return host.deniedPath === undefined ? [] : [deviates(name, expected, `another user owns ${host.deniedPath}`)];
}
