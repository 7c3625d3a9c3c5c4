/** The spec of members in containers, for the plans that repair them. */
import { posix } from "node:path";
import { byHand, onlyIf, quorate, withBlank } from "../base/errors/advice.ts";
import { QuorateError } from "../base/errors/errors.ts";
import type { Connection } from "./connection.ts";
import { foundMember, specOfFound } from "./found-spec.ts";
import type { MemberAddresses } from "./machines.ts";
import type { MemberSpec, ServiceSpec, Spec } from "./spec.ts";
import type { ContainerStorage, Workload, WorkloadMember } from "./workload.ts";
import type { Remedy } from "../base/errors/remedy.ts";
import { afterMove, unsafeDataOf, whyUnshared } from "./data-obstacle.ts";

/** A helper runs as etcd's user, so an owner is set only where that is root. */
export const containerService: ServiceSpec = {
  kind: "container",
  user: "0",
  group: "0",
  openFiles: 0,
  memoryMax: undefined,
};

const printedSteps = byHand`${quorate("doctor")} prints the steps of a repair`;

/** Whether `rebuild`, `recover` and `restore` work on it. */
export const isRepairable = ({ owner, members }: Workload): boolean =>
  owner === undefined && members.every(({ storage, obstacle }) => storage !== undefined && obstacle === undefined);

/** @throws QuorateError E_ADOPT_KEEPER, E_DATA_ELSEWHERE unless the workload is repairable */
export function specOfWorkload(connection: Connection, workload: Workload, records: string): Spec {
  if (workload.owner !== undefined)
    throw new QuorateError("E_ADOPT_KEEPER", `${workload.owner} owns these members, and would undo a repair`, {
      remedies: [printedSteps],
    });
  const members = workload.members.map((member) => {
    if (member.storage !== undefined && member.obstacle === undefined) return memberOf(member, member.storage);
    throw new QuorateError("E_DATA_ELSEWHERE", `the data of ${member.name} cannot be changed: ${whyUnshared(member)}`, {
      where: member.name,
      remedies: remediesFor(member, workload),
    });
  });
  const settings = workload.members[0]?.settings;
  return specOfFound(connection, { members, service: containerService, settings, records });
}

function remediesFor({ obstacle }: WorkloadMember, { members }: Workload): Remedy[] {
  if (obstacle?.kind === "moved") return [byHand`${afterMove}`, { kind: "repeat" }];
  if (obstacle?.kind === "shared-service")
    return [onlyIf("a member has failed", printedSteps), onlyIf("you want to restore a backup", { kind: "restore" })];
  const unsafe = members.filter((member) => unsafeDataOf(member) !== undefined).map(({ name }) => name);
  if (obstacle?.kind === "no-volume")
    return [
      { kind: "add-volume", members: unsafe },
      { kind: "repeat", joint: "; then " },
    ];
  return [
    byHand`${withBlank(quorate("restore", "--to-dir", "DIRECTORY"))} writes a backup as data directories, which you can mount as volumes`,
    onlyIf("a member has failed", printedSteps),
  ];
}

/** One member, also of a workload that is only read. quorate's own files are on the volume, as nothing else lasts. */
export function memberOf(member: WorkloadMember, { data, walDir, volumes: [volume] }: ContainerStorage): MemberSpec {
  return foundMember(addressesOf(member), { data, walDir, volume, state: posix.join(volume, ".quorate") });
}

export const addressesOf = ({ name, client, peer }: WorkloadMember): MemberAddresses => ({
  name,
  clientUrl: client.urls[0],
  peerUrl: peer.urls[0],
});
