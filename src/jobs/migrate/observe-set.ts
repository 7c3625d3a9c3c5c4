/** One observation of a StatefulSet and its members. */
import { ifEtcdFails, type MemberStatus } from "../../adapters/etcd/cluster.ts";
import type { SetEditor } from "../../adapters/host/host.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { healthDeadline, proveHealth } from "../../engine/observe/health.ts";
import type { SetManifest } from "../../platforms/bitnami/migration/manifests.ts";
import type { ConnectionWorld } from "../../world/world.ts";
import type { SeenMember, SeenSet } from "./next-move.ts";
import { recordIn } from "./record.ts";

export interface SetSite {
  /** Its members have the names of their pods. */
  readonly connection: Connection;
  readonly world: ConnectionWorld;
  readonly editor: SetEditor;
  /** The name of etcd's container. */
  readonly container: string;
}

export interface AskedMember extends SeenMember {
  readonly url: string;
  readonly status: MemberStatus | undefined;
}

export interface SetObservation extends SeenSet {
  readonly set: SetManifest;
  readonly members: readonly AskedMember[];
}

/** @throws QuorateError E_USAGE unless the members are the pods of a StatefulSet */
export async function openSet(connection: Connection, world: ConnectionWorld): Promise<SetSite> {
  const members = connection.workload?.members ?? [];
  const [first] = members;
  const editor = first && (await world.containers?.of(first.name).editSet?.());
  if (first === undefined || editor === undefined)
    throw new QuorateError("E_USAGE", "only the pods of a StatefulSet can be migrated", {
      next: "name it with --kube NAMESPACE/NAME",
    });
  const byPod = members.map(({ name, place, client }) => ({
    name: "pod" in place ? place.pod : name,
    client: { url: client.urls[0] },
  }));
  return { connection: { ...connection, members: byPod }, world, editor, container: first.place.container };
}

export async function observeSet({ connection, world, editor }: SetSite): Promise<SetObservation> {
  // The members are asked afterwards, so that no answer is that of a pod's predecessor.
  const { set, pods, record } = await editor.read();
  const running = connection.members.filter(({ name }) => pods.some((pod) => pod.name === name && pod.isRunning));
  const { members: answers } = await proveHealth({ members: running }, world.cluster);
  const podOf = (id: string): string[] =>
    answers.filter(({ status }) => status?.memberId === id).map((one) => one.name);
  const members = pods.map(async (pod): Promise<AskedMember> => {
    const url = connection.members.find(({ name }) => name === pod.name)?.client.url ?? "";
    const { healthy = false, status } = answers.find(({ name }) => name === pod.name) ?? {};
    const links = healthy ? await world.cluster.peerLinks(url, healthDeadline) : undefined;
    return {
      ...pod,
      url,
      status,
      serves: healthy && status?.isLearner === false,
      isLeader: status !== undefined && status.leaderId === status.memberId,
      peers: links?.filter(({ active }) => active).flatMap(({ to }) => podOf(to)),
    };
  });
  return {
    set,
    record: record === undefined ? undefined : recordIn(record, set, editor.recordName),
    definition: { template: set.spec.template, updateStrategy: set.spec.updateStrategy },
    isSettled: set.status?.observedGeneration === set.metadata.generation,
    members: await Promise.all(members),
  };
}

/** @returns undefined when etcd's list has exactly the members of the pods */
export async function whyOtherMembers({ world }: SetSite, { members }: SetObservation): Promise<string | undefined> {
  const asked = world.cluster.member(members[0]?.url ?? "");
  const listing = await asked.memberList(healthDeadline).catch(ifEtcdFails(undefined));
  if (listing === undefined) return "etcd has not returned its member list";
  const listed = listing.members.map(({ id }) => id).toSorted();
  const answering = members.map(({ status }) => status?.memberId ?? "").toSorted();
  return listed.join() === answering.join() ? undefined : "etcd's member list is not that of the StatefulSet's pods";
}
