/** A defragmentation writes a second copy of the data in use. With endpoints alone, the free space is not known. */
import { size } from "../../../base/files/size-text.ts";
import { hazardNamed } from "../../../base/versions/hazards.ts";
import { within } from "../../../base/versions/versions.ts";
import { specBehind, type Connection } from "../../../cluster-file/connection.ts";
import { disksOfMembers, freeText } from "../../observe/disk-room.ts";
import { servingIn } from "../../observe/observation.ts";
import type { HazardCheck } from "../hazards.ts";
import { refuse, type Problem } from "../plan.ts";
import { isOpen, isWorthIt } from "../rules/defragment.ts";
import { isFull } from "../rules/reliable-members.ts";

export const defragmentRoomHazards: HazardCheck<Connection> = ({ spec, request, goal, facts, observation }) => {
  const disks = request.upkeep?.disks ?? disksOfMembers(spec, observation);
  return spec.members.flatMap((member): Problem[] => {
    const { name } = member;
    const isCompactedFirst = goal === "writable";
    const isMeant = isCompactedFirst ? isFull(facts) : isWorthIt(request, facts, name);
    const status = servingIn(observation.etcd).find((one) => one.name === name)?.status;
    const disk = disks[name]?.find(({ holds }) => holds === "data");
    if (!isMeant || !isOpen(facts, member) || status === undefined || disk === undefined) return [];
    const needed = Number(status.dbSizeInUse);
    if (disk.freeBytes >= needed) return [];

    const { running = [], text, source } = hazardNamed("defragment-on-full-disk");
    const crashes = within(status.version, running);
    const path = specBehind(spec)?.members.find((one) => one.name === name)?.paths.data ?? disk.mount;
    const room = `${path} on ${name} ${freeText(disk.freeBytes)}, and a defragmentation needs up to ${size(needed)}`;
    const message = crashes ? `${room}; with ${status.version}, ${text} (${source})` : room;
    const next = `free at least ${size(disk.wantedBytes)} there`;
    // The compaction may leave little enough, and a later etcd only refuses the request. On a full disk, however,
    // the compaction's own writes can crash any version.
    const mayTry = request.upkeep?.force === true || (isCompactedFirst && !crashes && disk.state === "low");
    if (mayTry) return [{ code: "E_NO_SPACE", member: name, message, severity: "warn", next }];
    return [refuse("E_NO_SPACE", name, message, `${next}; or give --force`)];
  });
};
