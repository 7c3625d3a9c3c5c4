/** The frequent observation: status, member list and one linearizable read of each member. It needs no host. */
import type { Spec } from "../../cluster-file/spec.js";
import { asEtcdError } from "../../etcd/cluster.js";
import { healthDeadline } from "../../observe/health.js";
import { freshest, readListing } from "../../observe/member-list.js";
import { servingIn, servingUrl, type Observation } from "../../observe/observation.js";
import { observeEndpoints, withPublished } from "../../observe/observe.js";
import { quorumOf } from "../../observe/quorum.js";
import type { World } from "../../world/world.js";
import type { ClusterState, MemberState } from "../state.js";
import { memberState } from "./member.js";

export type ApiState = Pick<ClusterState, "health" | "clusterId" | "leader" | "quorum" | "members" | "alarms">;

export async function observeApi(spec: Spec, world: World): Promise<ApiState> {
  const etcd = await observeEndpoints(spec, world);
  const observation = await withPublished(spec, world, { at: world.clock.now(), hosts: {}, trust: {}, etcd });
  const { known, entries, unexpectedMembers } = readListing(spec, observation);
  const listed = new Map([...entries, ...unexpectedMembers]);
  const nameOf = (id: string): string => [...listed].find(([, entry]) => entry.id === id)?.[0] ?? id;
  const places = [
    ...spec.members.map((member) => ({ name: member.name, url: servingUrl(observation, member), desired: true })),
    ...[...unexpectedMembers].map(([name, { clientUrls }]) => ({ name, url: clientUrls[0] ?? "", desired: false })),
  ];
  const members = await Promise.all(
    places.map(async (place) => {
      const [endpoint, entry] = [observation.etcd[place.name], listed.get(place.name)];
      // Without a leader the read would only wait for its timeout, and a learner refuses it.
      const reads = endpoint?.state === "serving" && !endpoint.status.isLearner && endpoint.status.leaderId !== "0";
      const member = reads ? world.cluster.member(endpoint.url ?? place.url) : undefined;
      const read = await member?.proveQuorum(healthDeadline).catch(asEtcdError);
      const voter = known ? entry?.isLearner === false : undefined;
      return { ...place, memberId: entry?.id, voter, ...memberState(spec, observation, place.name, read, nameOf) };
    }),
  );
  return clusterOf(observation, members, nameOf);
}

function clusterOf(observation: Observation, members: MemberState[], nameOf: (id: string) => string): ApiState {
  const serving = servingIn(observation.etcd);
  const lists = serving.map(({ alarms }) => alarms).filter((alarms) => alarms !== "unknown");
  const raised = lists.find(({ length }) => length > 0) ?? (lists.length === serving.length ? lists[0] : undefined);
  const alarms = raised?.map(({ memberId, kind }) => ({ member: nameOf(memberId), kind }));
  const voters = members.filter(({ voter, role }) => voter ?? role !== "learner");
  const live = voters.filter(({ healthy }) => healthy === true);
  const found = { members, alarms, clusterId: freshest(observation)?.clusterId, leader: live[0]?.follows };
  if (voters.some(({ healthy }) => healthy === undefined)) return { ...found, health: "unknown" };
  const needed = quorumOf(voters.length);
  // One linearizable read shows that there is a quorum, even if its other members cannot be reached from here.
  const spare = live.length === 0 ? -needed : Math.max(0, live.length - needed);
  const isWhole = members.every(({ healthy }) => healthy === true) && alarms?.length === 0;
  return {
    ...found,
    health: live.length === 0 ? "down" : isWhole ? "healthy" : "degraded",
    quorum: { voters: voters.length, needed, live: live.length, spare },
  };
}
