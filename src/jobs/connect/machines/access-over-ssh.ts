/** What commands can do with the hosts that `--ssh` has named. Pure. */
import { connectionFlags } from "../../../cluster-file/connection.ts";
import type { HostsRequest } from "../../../cluster-file/machines.ts";
import type { Access } from "../../../engine/diagnosis/evidence/cluster-evidence.ts";
import { dataFolderOf } from "../discovery/discovered-member.ts";
import type { FoundMember } from "../discovery/find-member.ts";
import { placementOf } from "./on-machine.ts";

export const sshWords = ({ ssh, unit, become }: HostsRequest): string[] => [
  ...ssh.flatMap((host) => ["--ssh", host]),
  ...(unit === undefined ? [] : ["--unit", unit]),
  ...(become === undefined ? [] : ["--become", become]),
];

/** @returns undefined unless every host has a member that can be repaired, and all run theirs in one way */
export function accessOverSsh(request: HostsRequest, found: readonly FoundMember[]): Access | undefined {
  const ways = new Set(found.map(wayOf));
  if (found.length < request.ssh.length || ways.size !== 1 || ways.has(undefined)) return undefined;
  return { kind: "connection", canRepair: true, flags: connectionFlags({ words: sshWords(request) }) };
}

function wayOf(found: FoundMember): string | undefined {
  const { supervisor, flags } = found.member;
  if (supervisor.kind === "container")
    return supervisor.fact?.name === undefined || dataFolderOf(flags) === undefined ? undefined : "container";
  const placement = placementOf(found, { kind: "local" });
  if (placement.kind !== "placed") return undefined;
  const { platform, user, group } = placement.member;
  return `${platform} as ${user}:${group}`;
}
