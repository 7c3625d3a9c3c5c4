/** What would stop a restore, while there is time to change it. */
import { keeps } from "../../../../platforms/platform.ts";
import { roomToRestore } from "../../../observe/database.ts";
import { ofMembers, platformIn, type Check, type Draft } from "../advice.ts";
import type { AdvisedMember } from "../input.ts";

export const restore: Check = (cluster) => [
  ...ofMembers(cluster, noRoom),
  // quorate issues no next certificate there.
  ...(keeps(platformIn(cluster), "certificates") ? [] : ofMembers(cluster, unnamedSource)),
];

const mebibytes = (bytes: number): number => Math.round(bytes / 2 ** 20);

function noRoom({ status, restore: needs }: AdvisedMember): Omit<Draft, "member"> | undefined {
  if (status === undefined || needs?.freeBytes === undefined) return undefined;
  const needed = roomToRestore(Number(status.dbSize), needs.localMembers);
  if (needs.freeBytes >= needed) return undefined;
  return {
    id: "restore-no-room",
    severity: "warn",
    what: `the disk of its data has ${mebibytes(needs.freeBytes)} MiB free, and a restore needs ${mebibytes(needed)} MiB`,
    why: "a restore keeps the old data beside the new, and would be refused",
    do: "enlarge the disk, or remove old data that was moved aside",
    source: "quorate's docs/restore.md",
  };
}

function unnamedSource({ restore: needs }: AdvisedMember): Omit<Draft, "member"> | undefined {
  if (needs?.unnamedSource === undefined) return undefined;
  const { address, next } = needs.unnamedSource;
  return {
    id: "restore-source-address",
    severity: "warn",
    what: `dials its peers from ${address}, which its next peer certificate will not name`,
    why: "its peers would refuse it, so a restore or a renewal would fail",
    do: next,
    source: "etcd.io/docs, op-guide/security",
  };
}
